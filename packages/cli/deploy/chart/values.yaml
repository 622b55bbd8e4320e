# `deploy kubernetes` has filled in the first eight values from the homes. The folder config/ belongs to them.

# The pods are NAME-0, NAME-1 and so on, and the Secret NAME-keys holds their keys as NAME-0.key, NAME-1.key and so on.
name: narses
image: narses:latest
command: [narses]
# Further options of `start`.
extraArgs: []
# The ids must follow each other without a gap.
replicas: []
# How many pods a drain may take down at once. It is the number of replicas that the whole cluster can spare. If other
# parties run some of the replicas, they draw on the same number.
maxUnavailable: 1
# The Secret whose entry `passphrase` decrypts the keys, if they are encrypted.
passphraseSecret: ""
# The port for probes and metrics.
adminPort: 9100

admin:
  # A Secret of the type kubernetes.io/tls, with which the admin endpoint serves HTTPS. A renewal needs no restart.
  tlsSecret: ""
  # A Secret whose entry `token` protects every page of the admin endpoint except the probes.
  tokenSecret: ""

storage:
  size: 20Gi
  # An empty name selects the default class. Prefer one that syncs quickly.
  className: ""
  # The marker has a volume of its own, so that a replica notices when its data was lost or rolled back.
  markerSize: 1Gi

resources:
  requests: { cpu: 500m, memory: 512Mi }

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
