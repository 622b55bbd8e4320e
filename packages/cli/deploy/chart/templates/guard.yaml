{{- if .Values.guard.enabled }}
{{- $name := print .Values.name "-guard" }}
{{- $labels := include "narses.partLabels" (list . "guard") | fromYaml | toJson }}
{{- $pods := include "narses.podNames" . }}
apiVersion: v1
kind: ServiceAccount
metadata: { name: {{ $name }}, labels: {{ $labels }} }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: {{ $name }}, labels: {{ $labels }} }
rules:
  - { apiGroups: [""], resources: [pods], verbs: [list] }
  - { apiGroups: [""], resources: [pods], verbs: [delete], resourceNames: {{ $pods }} }
  - { apiGroups: [""], resources: [pods/eviction], verbs: [create], resourceNames: {{ $pods }} }
  - { apiGroups: [apps], resources: [statefulsets], verbs: [list] }
  - { apiGroups: [apps], resources: [replicasets/scale], verbs: [get, patch], resourceNames: [{{ .Values.name }}-hold] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: {{ $name }}, labels: {{ $labels }} }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }} }
subjects: [{ kind: ServiceAccount, name: {{ $name }}, namespace: {{ quote .Release.Namespace }} }]
---
apiVersion: v1
kind: ConfigMap
metadata: { name: {{ $name }}, labels: {{ $labels }} }
data: {{- (.Files.Glob "guard/*").AsConfig | nindent 2 }}
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: {{ $name }}, labels: {{ $labels }} }
spec:
  replicas: 1
  # The old guard stops first. So if the new image cannot be pulled, the update does not go on.
  strategy: { type: Recreate }
  selector: { matchLabels: {{ $labels }} }
  template:
    metadata:
      labels: {{ $labels }}
      annotations:
        narses/program: {{ (.Files.Glob "guard/*").AsConfig | sha256sum | quote }}
    spec:
      {{- include "narses.podDefaults" . | nindent 6 }}
      serviceAccountName: {{ $name }}
      containers:
        - name: guard
          {{- include "narses.containerDefaults" . | nindent 10 }}
          command: [node, /guard/main.mjs, {{ quote .Values.name }}, {{ quote .Values.guard.turnSeconds }}]
          resources: {{ toJson .Values.guard.resources }}
          volumeMounts:
            - { name: guard, mountPath: /guard, readOnly: true }
            {{- if .Values.admin.tlsSecret }}
            - { name: tls, mountPath: /tls, readOnly: true }
            {{- end }}
            {{- if .Values.admin.tokenSecret }}
            - { name: token, mountPath: /token, readOnly: true }
            {{- end }}
      volumes:
        - { name: guard, configMap: { name: {{ $name }} } }
        {{- with .Values.admin.tlsSecret }}
        - { name: tls, secret: { secretName: {{ quote . }}, items: [{ key: tls.crt, path: tls.crt }] } }
        {{- end }}
        {{- with .Values.admin.tokenSecret }}
        - { name: token, secret: { secretName: {{ quote . }}, items: [{ key: token, path: token }] } }
        {{- end }}
---
# A rollback renders nothing, so checks.yaml cannot stop one that goes back to fewer replicas.
apiVersion: v1
kind: Pod
metadata:
  name: {{ .Values.name }}-check-rollback
  annotations:
    helm.sh/hook: pre-rollback
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  {{- include "narses.podDefaults" . | nindent 2 }}
  serviceAccountName: {{ $name }}
  restartPolicy: Never
  containers:
    - name: check
      {{- include "narses.containerDefaults" . | nindent 6 }}
      command: [node, /guard/check-rollback.mjs, {{ quote .Values.name }}]
      args: {{ $pods }}
      resources: {{ toJson .Values.guard.resources }}
      volumeMounts: [{ name: guard, mountPath: /guard, readOnly: true }]
  volumes: [{ name: guard, configMap: { name: {{ $name }} } }]
{{- end }}
