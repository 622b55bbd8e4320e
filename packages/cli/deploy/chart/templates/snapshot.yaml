{{- with .Values.snapshotJob }}
{{- $labels := include "narses.partLabels" (list $ "snapshot") | fromYaml | toJson }}
apiVersion: batch/v1
kind: CronJob
metadata: { name: {{ $.Values.name }}-snapshot, labels: {{ $labels }} }
spec:
  schedule: {{ quote $.Values.snapshot.schedule }}
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      # A job that hangs ends after 23 hours, because it would keep all later ones from starting.
      activeDeadlineSeconds: 82800
      template:
        metadata: { labels: {{ $labels }} }
        spec:
          {{- include "narses.backupPod" (list $ "snapshot" .) | nindent 10 }}
          restartPolicy: Never
{{- end }}
