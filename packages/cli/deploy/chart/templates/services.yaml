apiVersion: v1
kind: Service
metadata:
  name: {{ .Values.name }}
  labels: {{- include "narses.labels" . | nindent 4 }}
spec:
  clusterIP: None
  # A replica is ready only with a quorum, so its peers must find it before it is ready.
  publishNotReadyAddresses: true
  selector: {{- include "narses.labels" . | nindent 4 }}
  ports:
    - { name: admin, port: {{ .Values.adminPort }} }
{{- if .Values.expose.type }}
{{- range .Values.replicas }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $.Values.name }}-{{ .id }}
  labels: {{- include "narses.labels" $ | nindent 4 }}
  annotations: {{ toJson $.Values.expose.annotations }}
spec:
  type: {{ $.Values.expose.type }}
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: {{ include "narses.podName" (list $ .) }}
  ports:
    {{- range .ports }}
    - { name: tcp-{{ . }}, port: {{ . }}{{ if eq $.Values.expose.type "NodePort" }}, nodePort: {{ . }}{{ end }} }
    {{- end }}
{{- end }}
{{- end }}
