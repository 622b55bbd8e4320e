{{- range .Values.gateways }}
{{- $name := print $.Values.name "-" .name }}
{{- $labels := set (include "narses.partLabels" (list $ "gateway") | fromYaml) "narses/gateway" .name | toJson }}
{{- $any := include "narses.anyHost" $ }}
{{- $listen := list "--listen" (printf "%s:%v" (.loopback | default $any) .port) "--listen-metrics-urls" (printf "http://%s:%v" $any .probePort) }}
{{- with .dnsPort }}{{ $listen = concat $listen (list "--dns-listen" (printf "%s:%v" $any .)) }}{{ end }}
---
# Unlike a Deployment, a StatefulSet never runs two processes with the gateway's key and state.
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: {{ $name }}, labels: {{ $labels }} }
spec:
  serviceName: {{ $name }}
  replicas: 1
  # With this policy, an update also replaces a pod that is not ready.
  podManagementPolicy: Parallel
  selector: { matchLabels: {{ $labels }} }
  template:
    metadata:
      labels: {{ set (fromJson $labels) "narses_role" "gateway" | toJson }}
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: {{ quote .probePort }}
    spec:
      {{- include "narses.podDefaults" $ | nindent 6 }}
      automountServiceAccountToken: false
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: {{ $.Values.antiAffinity.topologyKey }}
                labelSelector:
                  matchLabels: {{- include "narses.partLabels" (list $ "gateway") | nindent 20 }}
      containers:
        - name: gateway
          {{- include "narses.containerDefaults" $ | nindent 10 }}
          command: {{ toJson $.Values.command }}
          args: {{ include "narses.args" (concat .args $listen) }}
          ports:
            - { name: probes, containerPort: {{ .probePort }} }
          startupProbe: { httpGet: { path: /live, port: probes }, periodSeconds: 5, timeoutSeconds: 5, failureThreshold: 720 }
          livenessProbe: { httpGet: { path: /live, port: probes }, periodSeconds: 30, timeoutSeconds: 10, failureThreshold: 10 }
          readinessProbe: { httpGet: { path: /ready, port: probes }, periodSeconds: 5, timeoutSeconds: 5, failureThreshold: 2 }
          resources: {{ toJson $.Values.gateway.resources }}
          volumeMounts:
            - { name: state, mountPath: /state }
            # The kubelet updates a whole Secret in place, so a renewed certificate needs no restart.
            - { name: files, mountPath: /secret, readOnly: true }
            {{- range concat (.homeFiles | default list) (and .homeFiles $.Values.linkFiles | default list) }}
            - { name: files, mountPath: /state/{{ . }}, subPath: {{ . }}, readOnly: true }
            {{- end }}
      volumes:
        - {{ include "narses.filesVolume" (list $ $name) }}
  volumeClaimTemplates:
    - metadata: { name: state }
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $.Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources: { requests: { storage: {{ $.Values.gateway.storageSize }} } }
{{- if not .loopback }}
---
apiVersion: v1
kind: Service
metadata: { name: {{ $name }}, labels: {{ $labels }} }
spec:
  type: {{ $.Values.gateway.serviceType }}
  selector: {{ $labels }}
  ports:
    - { name: clients, port: {{ .port }} }
    {{- with .dnsPort }}
    - { name: dns-tcp, port: {{ . }}, protocol: TCP }
    - { name: dns-udp, port: {{ . }}, protocol: UDP }
    {{- end }}
{{- end }}
{{- end }}
