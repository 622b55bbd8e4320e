apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .Values.name }}
  labels: {{- include "narses.labels" . | nindent 4 }}
spec:
  # The guard checks only that the cluster can spare one more replica.
  maxUnavailable: {{ if .Values.guard.enabled }}{{ min 1 .Values.maxUnavailable }}{{ else }}{{ .Values.maxUnavailable }}{{ end }}
  selector:
    matchLabels:
      app.kubernetes.io/instance: {{ quote .Values.name }}
    matchExpressions:
      - { key: app.kubernetes.io/name, operator: In, values: [narses, narses-hold] }
{{- if .Values.guard.enabled }}
---
# This pod stands for a replica that is missing elsewhere. It is never scheduled, so it uses up the budget. The guard
# scales it between 0 and 1. If the guard edited the budget instead, it would conflict with helm.
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: {{ .Values.name }}-hold
  labels: {{- include "narses.partLabels" (list . "hold") | nindent 4 }}
spec:
  selector:
    matchLabels: {{- include "narses.partLabels" (list . "hold") | nindent 6 }}
  template:
    metadata:
      labels: {{- include "narses.partLabels" (list . "hold") | nindent 8 }}
    spec:
      {{- include "narses.podDefaults" . | nindent 6 }}
      automountServiceAccountToken: false
      schedulingGates: [{ name: narses/no-replica-to-spare }]
      containers:
        - name: hold
          {{- include "narses.containerDefaults" . | nindent 10 }}
          resources: {{ toJson .Values.guard.resources }}
{{- end }}
