{{- if .Values.monitoring.operator }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ .Values.name }}
  labels: {{ toJson .Values.monitoring.labels }}
spec:
  # The alerts expect one job for each cluster.
  jobLabel: app.kubernetes.io/instance
  selector:
    matchLabels: {{- include "narses.labels" . | nindent 6 }}
  podMetricsEndpoints:
    - port: admin
      scheme: {{ include "narses.scheme" . }}
      {{- with .Values.monitoring.tlsConfig }}
      tlsConfig: {{ toJson . }}
      {{- end }}
      {{- with .Values.admin.tokenSecret }}
      authorization:
        credentials: { name: {{ quote . }}, key: token }
      {{- end }}
{{- if .Values.gateways }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ .Values.name }}-gateways
  labels: {{ toJson .Values.monitoring.labels }}
spec:
  jobLabel: app.kubernetes.io/instance
  # The alerts tell gateways from replicas by this label.
  podTargetLabels: [narses_role]
  selector:
    matchLabels: {{- include "narses.partLabels" (list . "gateway") | nindent 6 }}
  podMetricsEndpoints:
    - port: probes
{{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ .Values.name }}
  labels: {{ toJson .Values.monitoring.labels }}
spec: {{- .Files.Get "alerts.yml" | nindent 2 }}
{{- end }}
