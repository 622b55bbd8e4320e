{{- with .Values.archiveJob }}
{{- $labels := include "narses.partLabels" (list $ "archive") | fromYaml | toJson }}
# Unlike a Deployment, a StatefulSet never runs two processes with the archive's key and files.
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: {{ $.Values.name }}-archive, labels: {{ $labels }} }
spec:
  serviceName: {{ $.Values.name }}-archive
  replicas: 1
  # With this policy, an update also replaces a pod that keeps failing.
  podManagementPolicy: Parallel
  selector: { matchLabels: {{ $labels }} }
  template:
    metadata: { labels: {{ $labels }} }
    spec:
      {{- include "narses.backupPod" (list $ "archive" .) | nindent 6 }}
{{- end }}
