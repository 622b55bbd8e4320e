{{- $scheme := include "narses.scheme" . }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Values.name }}
  labels: {{- include "narses.labels" . | nindent 4 }}
spec:
  serviceName: {{ .Values.name }}
  replicas: {{ len .Values.replicas }}
  ordinals:
    start: {{ (first .Values.replicas).id }}
  # Pods that start in order would wait for ever, because the first is not ready without a quorum.
  podManagementPolicy: Parallel
  # An update takes the next replica down only after the previous one has been ready for this long.
  minReadySeconds: 10
  selector:
    matchLabels: {{- include "narses.labels" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "narses.labels" . | nindent 8 }}
      annotations:
        # An annotation cannot carry the token.
        prometheus.io/scrape: {{ not .Values.admin.tokenSecret | quote }}
        prometheus.io/port: {{ quote .Values.adminPort }}
        prometheus.io/scheme: {{ $scheme }}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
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
          image: {{ quote .Values.image }}
          command: {{ toJson .Values.command }}
          args:
            - start
            - --home=/config
            - --admin=0.0.0.0:{{ .Values.adminPort }}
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
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: config, mountPath: /config/cluster.json, subPath: cluster.json, readOnly: true }
            - { name: config, mountPath: /config/replica.json, subPathExpr: $(POD_NAME).json, readOnly: true }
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
        - name: config
          configMap: { name: {{ .Values.name }} }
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
