{{- define "narses.labels" -}}
app.kubernetes.io/name: narses
app.kubernetes.io/instance: {{ .Values.name | quote }}
{{- end }}

{{- define "narses.scheme" -}}
{{ if .Values.admin.tlsSecret }}https{{ else }}http{{ end }}
{{- end }}

{{/* The labels of pods that are no replicas. The replicas' selectors must not match them. Takes (list $ PART). */}}
{{- define "narses.partLabels" -}}
app.kubernetes.io/name: narses-{{ last . }}
app.kubernetes.io/instance: {{ (first .).Values.name | quote }}
{{- end }}

{{/* Takes (list $ REPLICA). */}}
{{- define "narses.podName" -}}
{{ (last .).set | default (first .).Values.name }}-{{ (last .).id }}
{{- end }}

{{- define "narses.podNames" -}}
{{- $names := list }}
{{- range .Values.replicas }}{{ $names = append $names (include "narses.podName" (list $ .)) }}{{ end }}
{{- toJson $names }}
{{- end }}

{{- define "narses.anyHost" -}}
{{ if .Values.ipv6 }}[::]{{ else }}0.0.0.0{{ end }}
{{- end }}

{{- define "narses.podDefaults" -}}
enableServiceLinks: false
imagePullSecrets: {{ toJson .Values.imagePullSecrets }}
nodeSelector: {{ toJson .Values.nodeSelector }}
tolerations: {{ toJson .Values.tolerations }}
securityContext:
  runAsNonRoot: true
  runAsUser: 1000
  runAsGroup: 1000
  fsGroup: 1000
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }
{{- end }}

{{- define "narses.containerDefaults" -}}
image: {{ quote .Values.image }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
{{- end }}

{{/* The kubelet would expand $(NAME) in an argument. */}}
{{- define "narses.args" -}}
{{ toJson . | replace "$" "$$" }}
{{- end }}

{{/* A volume with the entries of SOURCE, and with the link files. Takes (list $ VOLUME SOURCE MODE). */}}
{{- define "narses.volumeWithLinks" -}}
{{- $values := (first .).Values }}
{{- $sources := list (index . 2) }}
{{- range $index, $_ := $values.linkFiles }}
  {{- $sources = append $sources (dict "configMap" (dict "name" (printf "%s-links-%d" $values.name (add1 $index)))) }}
{{- end }}
{{- toJson (dict "name" (index . 1) "projected" (dict "sources" $sources "defaultMode" (last .))) }}
{{- end }}

{{/* The volume with the files of a job. 288 is the mode 0440. Takes (list $ SECRET). */}}
{{- define "narses.filesVolume" -}}
{{- if (first .).Values.linkFiles }}
  {{- include "narses.volumeWithLinks" (list (first .) "files" (dict "secret" (dict "name" (last .))) 288) }}
{{- else }}
  {{- toJson (dict "name" "files" "secret" (dict "secretName" (last .) "defaultMode" 288)) }}
{{- end }}
{{- end }}

{{/* The pod of the snapshot or the archive, with its claim and its own files. Takes (list $ PART JOB). */}}
{{- define "narses.backupPod" -}}
{{- $root := first . }}
{{- $part := index . 1 }}
{{- $job := last . }}
{{- include "narses.podDefaults" $root }}
automountServiceAccountToken: false
containers:
  - name: {{ $part }}
    {{- include "narses.containerDefaults" $root | nindent 4 }}
    command: {{ toJson $root.Values.command }}
    args: {{ include "narses.args" $job.args }}
    resources: {{ toJson (index $root.Values $part).resources }}
    volumeMounts:
      - { name: state, mountPath: /state }
      - { name: files, mountPath: /secret, readOnly: true }
volumes:
  - { name: state, persistentVolumeClaim: { claimName: {{ quote $job.claim }} } }
  - {{ include "narses.filesVolume" (list $root (print $root.Values.name "-" $part)) }}
{{- end }}
