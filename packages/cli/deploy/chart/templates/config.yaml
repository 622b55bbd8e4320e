apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Values.name }}
  labels: {{- include "narses.labels" . | nindent 4 }}
data: {{- (.Files.Glob "config/*").AsConfig | nindent 2 }}
