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
          {{- include "narses.podDefaults" $ | nindent 10 }}
          automountServiceAccountToken: false
          restartPolicy: Never
          containers:
            - name: snapshot
              {{- include "narses.containerDefaults" $ | nindent 14 }}
              command: {{ toJson $.Values.command }}
              args: {{ include "narses.args" .args }}
              resources: {{ toJson $.Values.snapshot.resources }}
              volumeMounts:
                - { name: snapshots, mountPath: /state }
                - { name: files, mountPath: /secret, readOnly: true }
          volumes:
            - { name: snapshots, persistentVolumeClaim: { claimName: {{ quote .claim }} } }
            - {{ include "narses.filesVolume" (list $ (print $.Values.name "-snapshot")) }}
{{- end }}
