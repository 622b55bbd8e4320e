{{- define "narses.labels" -}}
app.kubernetes.io/name: narses
app.kubernetes.io/instance: {{ .Values.name | quote }}
{{- end }}

{{- define "narses.scheme" -}}
{{ if .Values.admin.tlsSecret }}https{{ else }}http{{ end }}
{{- end }}
