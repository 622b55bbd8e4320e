{{- /* Refuses values that cannot work, and an upgrade that would take a member's pod or volumes away. */}}
{{- if not .Values.replicas }}
  {{- fail "the value `replicas` is empty; let `deploy kubernetes` write this chart" }}
{{- end }}

{{- $podOf := dict }}
{{- $ownerOfPort := dict }}
{{- range $replica := .Values.replicas }}
  {{- $pod := include "narses.podName" (list $ .) }}
  {{- $_ := set $podOf (toString .id) $pod }}
  {{- if not ($.Files.Get (printf "config/%s.json" $pod)) }}
    {{- fail (printf "replica %v has no config/%s.json; run `deploy kubernetes` again with its home" .id $pod) }}
  {{- end }}
  {{- range .ports }}
    {{- if eq (int .) (int $.Values.adminPort) }}
      {{- fail (printf "replica %v listens on port %v itself; choose another adminPort" $replica.id .) }}
    {{- end }}
    {{- if and (eq $.Values.expose.type "NodePort") (hasKey $ownerOfPort (toString .)) }}
      {{- fail (printf "replicas %v and %v cannot share the node port %v; set expose.type to LoadBalancer" (get $ownerOfPort (toString .)) $replica.id .) }}
    {{- end }}
    {{- $_ := set $ownerOfPort (toString .) $replica.id }}
  {{- end }}
{{- end }}

{{- range (lookup "v1" "Pod" .Release.Namespace "").items }}
  {{- $labels := .metadata.labels | default dict }}
  {{- if and (eq (get $labels "app.kubernetes.io/name") "narses") (eq (get $labels "app.kubernetes.io/instance") $.Values.name) }}
    {{- $pod := .metadata.name }}
    {{- $id := splitList "-" $pod | last }}
    {{- $next := get $podOf $id }}
    {{- if and $next (ne $next $pod) }}
      {{- fail (printf "replica %s would move from the pod %s to %s, and lose its volumes; keep the installed replicas as they are, and install further ones in another namespace" $id $pod $next) }}
    {{- end }}
    {{- range .status.conditions }}
      {{- if and (not $next) (eq .type "Ready") (eq .status "True") }}
        {{- fail (printf "replica %s is still a member, but this chart lacks its pod %s; use the latest chart, or first remove the replica with `cluster plan` and `cluster apply`" $id $pod) }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}

{{- /* Server-side apply, which helm 4 uses, cannot remove the default that Kubernetes gave an older chart's strategy. */}}
{{- with $installed := lookup "apps/v1" "StatefulSet" .Release.Namespace .Values.name }}
  {{- range .metadata.managedFields }}
    {{- if and (eq .operation "Apply") $installed.spec.updateStrategy.rollingUpdate }}
      {{- $patch := `{"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null}}}` }}
      {{- fail (printf "the installed chart has a rolling update; turn it off, which restarts no pod, and upgrade again: kubectl patch statefulset %s --namespace %s --patch '%s'" $.Values.name $.Release.Namespace $patch) }}
    {{- end }}
  {{- end }}
{{- end }}
