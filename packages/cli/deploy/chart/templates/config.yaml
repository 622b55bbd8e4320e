apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Values.name }}
  labels: {{- include "narses.labels" . | nindent 4 }}
data:
  {{- range $path, $_ := .Files.Glob "config/*" }}
  {{- $text := $.Files.Get $path }}
  {{- if and $.Values.ipv6 (ne (base $path) "cluster.json") }}{{ $text = replace "/ip4/0.0.0.0/" "/ip6/::/" $text }}{{ end }}
  {{ base $path }}: {{ toJson $text }}
  {{- end }}
