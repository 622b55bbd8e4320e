# `deploy kubernetes` has filled in the values above `guard` from the homes. The folder config/ belongs to them.

# The pods are NAME-0, NAME-1 and so on, and the Secret NAME-keys holds their keys as NAME-0.key, NAME-1.key and so on.
name: narses
image: narses:latest
command: [narses]
# Further options of `start`.
extraArgs: []
# After a gap in the ids, `set` names a further StatefulSet. Its pods, and their keys, begin with that name.
replicas: []
# How many pods a drain may take down at once. With the guard, a number above 1 counts as 1.
maxUnavailable: 1
# The Secret whose entry `passphrase` decrypts the keys, if they are encrypted.
passphraseSecret: ""
# The port for probes and metrics.
adminPort: 9100
# With true, the pods listen on IPv6. Set it if pods have only IPv6 addresses, or if IPv6 is their first family.
ipv6: false
# The resources of a replica. The manual's page on Kubernetes explains the request for memory.
resources: {}
# The links of an old cluster do not fit into the chart. File number N of this list is in the ConfigMap NAME-links-N.
linkFiles: []
# These come from --gateway, --snapshot and --archive. Each has a Secret with its files, such as NAME-gateway-0.
gateways: []
snapshotJob: {}
archiveJob: {}

guard:
  # The guard carries out updates, and holds back drains while the whole cluster can spare no replica. Without it, you
  # delete outdated pods yourself, and the disruption budget knows only the pods of this chart.
  enabled: true
  # Before a pod may go, the cluster must be steady for this time, multiplied by the chart's lowest replica id plus one.
  # Parties take turns that way, so all of them should use the same value.
  turnSeconds: 15
  resources:
    requests: { cpu: 20m, memory: 128Mi }

gateway:
  serviceType: ClusterIP
  storageSize: 20Gi
  # The gateway of a service holds a mirror, which used 453 MB to fetch 1 GB of state.
  resources:
    requests: { cpu: 250m, memory: 640Mi }

snapshot:
  # The time is in UTC.
  schedule: "17 3 * * *"
  # Saving needs less than 300 MB, whatever the size of the state.
  resources:
    requests: { cpu: 100m, memory: 384Mi }

archive:
  resources:
    requests: { cpu: 100m, memory: 384Mi }

admin:
  # A Secret of the type kubernetes.io/tls, with which the admin endpoint serves HTTPS. A renewal needs no restart.
  tlsSecret: ""
  # A Secret whose entry `token` protects every page of the admin endpoint except the probes. Without it, the endpoint
  # serves only probes and metrics.
  tokenSecret: ""

storage:
  size: 20Gi
  # An empty name selects the default class. Prefer one that syncs quickly.
  className: ""
  # The marker has a volume of its own, so that a replica notices when its data was lost or rolled back.
  markerSize: 1Gi

antiAffinity:
  # With true, two replicas never share a node, and a pod waits if no other node has room.
  required: true
  topologyKey: kubernetes.io/hostname

expose:
  # With LoadBalancer or NodePort, each replica gets a Service of its own, for peers and clients outside Kubernetes.
  # NodePort uses the ports of the cluster file, which must then differ and lie between 30000 and 32767.
  type: ""
  annotations: {}

monitoring:
  # Creates a PodMonitor and a PrometheusRule with the alerts. It needs the Prometheus Operator.
  operator: false
  labels: {}
  # How Prometheus checks the certificate of admin.tlsSecret, in the form of a PodMonitor's tlsConfig.
  tlsConfig: {}

imagePullSecrets: []
nodeSelector: {}
tolerations: []
