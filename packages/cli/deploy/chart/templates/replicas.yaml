{{- $scheme := include "narses.scheme" . }}
{{- /* A StatefulSet numbers its pods without a gap, so each run of ids has its own. */}}
{{- $sets := dict }}
{{- range .Values.replicas }}
  {{- $set := .set | default $.Values.name }}
  {{- $ids := get $sets $set | default list }}
  {{- if and $ids (ne (add1 (last $ids)) (int64 .id)) }}
    {{- fail (printf "replica %v does not follow replica %v in `replicas`; run `deploy kubernetes` again" .id (last $ids)) }}
  {{- end }}
  {{- $_ := set $sets $set (append $ids .id) }}
{{- end }}
{{- range $set, $ids := $sets }}
{{- with $ }}
{{- $labels := include "narses.labels" . | fromYaml }}
{{- if ne $set .Values.name }}{{ $_ := set $labels "narses/set" $set }}{{ end }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $set }}
  labels: {{ toJson $labels }}
spec:
  serviceName: {{ .Values.name }}
  replicas: {{ len $ids }}
  ordinals:
    start: {{ first $ids }}
  # Pods that start in order would wait for ever, because the first is not ready without a quorum.
  podManagementPolicy: Parallel
  # A rolling update of parallel pods ignores unready pods and the disruption budget. The guard replaces pods instead.
  updateStrategy: { type: OnDelete, rollingUpdate: null }
  selector:
    matchLabels: {{ toJson $labels }}
  template:
    metadata:
      labels: {{ toJson $labels }}
      annotations:
        # An annotation cannot carry the token.
        prometheus.io/scrape: {{ not .Values.admin.tokenSecret | quote }}
        prometheus.io/port: {{ quote .Values.adminPort }}
        prometheus.io/scheme: {{ $scheme }}
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 60
      {{- include "narses.podDefaults" . | nindent 6 }}
      affinity:
        podAntiAffinity:
          {{- $selector := dict "matchLabels" (include "narses.labels" . | fromYaml) }}
          {{- $term := dict "topologyKey" .Values.antiAffinity.topologyKey "labelSelector" $selector }}
          {{- if .Values.antiAffinity.required }}
          requiredDuringSchedulingIgnoredDuringExecution: [{{ toJson $term }}]
          {{- else }}
          preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm: {{ toJson $term }} }]
          {{- end }}
      containers:
        - name: replica
          {{- include "narses.containerDefaults" . | nindent 10 }}
          command: {{ toJson .Values.command }}
          args:
            - start
            - --home=/config
            - --admin={{ include "narses.anyHost" . }}:{{ .Values.adminPort }}
            - --idle-when-retired
            {{- if .Values.passphraseSecret }}
            - --passphrase-file=/passphrase/passphrase
            {{- end }}
            {{- if .Values.admin.tlsSecret }}
            - --admin-tls-cert=/tls/tls.crt
            - --admin-tls-key=/tls/tls.key
            {{- end }}
            {{- if .Values.admin.tokenSecret }}
            - --admin-token-file=/token/token
            {{- end }}
            {{- range .Values.extraArgs }}
            - {{ . | replace "$" "$$" | quote }}
            {{- end }}
          env:
            - name: POD_NAME
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            # The annotation concerns one pod and ends with it. The kubelet reads it whenever the container starts.
            - name: NARSES_REPAIR
              valueFrom: { fieldRef: { fieldPath: "metadata.annotations['narses/repair']" } }
          ports:
            - { name: admin, containerPort: {{ .Values.adminPort }} }
          # A replica that joins, catches up, lacks a quorum or is retired is alive but not ready. A restart cures none
          # of these, so only a process that has hung for five minutes is restarted.
          startupProbe:
            httpGet: { path: /live, port: admin, scheme: {{ upper $scheme }} }
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 720
          livenessProbe:
            httpGet: { path: /live, port: admin, scheme: {{ upper $scheme }} }
            periodSeconds: 30
            timeoutSeconds: 10
            failureThreshold: 10
          readinessProbe:
            httpGet: { path: /ready, port: admin, scheme: {{ upper $scheme }} }
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 2
          resources: {{ toJson .Values.resources }}
          volumeMounts:
            - { name: config, mountPath: /config/cluster.json, subPath: cluster.json, readOnly: true }
            - { name: config, mountPath: /config/replica.json, subPathExpr: $(POD_NAME).json, readOnly: true }
            {{- range .Values.linkFiles }}
            - { name: config, mountPath: /config/{{ . }}, subPath: {{ . }}, readOnly: true }
            {{- end }}
            # The container sees only its own key.
            - { name: keys, mountPath: /secret/replica.key, subPathExpr: $(POD_NAME).key, readOnly: true }
            - { name: data, mountPath: /data }
            - { name: marker, mountPath: /marker }
            {{- if .Values.passphraseSecret }}
            - { name: passphrase, mountPath: /passphrase, readOnly: true }
            {{- end }}
            {{- if .Values.admin.tlsSecret }}
            - { name: tls, mountPath: /tls, readOnly: true }
            {{- end }}
            {{- if .Values.admin.tokenSecret }}
            - { name: token, mountPath: /token, readOnly: true }
            {{- end }}
      volumes:
        {{- if .Values.linkFiles }}
        - {{ include "narses.volumeWithLinks" (list . "config" (dict "configMap" (dict "name" .Values.name)) 420) }}
        {{- else }}
        - name: config
          configMap: { name: {{ .Values.name }} }
        {{- end }}
        {{- $secrets := dict "keys" (print .Values.name "-keys") "passphrase" .Values.passphraseSecret "tls" .Values.admin.tlsSecret "token" .Values.admin.tokenSecret }}
        {{- $entries := dict "passphrase" (list "passphrase") "tls" (list "tls.crt" "tls.key") "token" (list "token") }}
        {{- range $volume, $secret := $secrets }}
        {{- if $secret }}
        - name: {{ $volume }}
          secret:
            secretName: {{ quote $secret }}
            # 288 is the mode 0440.
            defaultMode: 288
            {{- with get $entries $volume }}
            # The Secret may hold other entries, which the container must not see.
            items:
              {{- range . }}
              - { key: {{ . }}, path: {{ . }} }
              {{- end }}
            {{- end }}
        {{- end }}
        {{- end }}
  volumeClaimTemplates:
    {{- range $volume, $size := dict "data" .Values.storage.size "marker" .Values.storage.markerSize }}
    - metadata: { name: {{ $volume }} }
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $.Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources: { requests: { storage: {{ $size }} } }
    {{- end }}
{{- end }}
{{- end }}
