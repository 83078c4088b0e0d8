# docs/kubernetes.md has the tasks.

image:
  # Required: no image is published. Build packaging/Dockerfile and push it.
  repository: ""
  # Empty: the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  # Names of Secrets.
  pullSecrets: []

# The number of nodes. Decommission a node before you lower it.
replicas: 3

# Broker settings (docs/settings.md). The chart sets default.replication.factor=3, and from three nodes on min.insync.replicas=2.
settings: {}

# Keeps the whole cluster in a store (docs/backup.md). The other ottla.tier and ottla.backup settings go into "settings".
backup:
  # Such as s3://bucket/prefix. Empty: no backup.
  url: ""
  # A Secret with the key "key", which encrypts the records, users and passwords. Keep a copy outside Kubernetes.
  keySecret: ""

storage:
  # To raise it, follow "Grow the volumes" in docs/kubernetes.md.
  size: 10Gi
  # Empty: the default class. An upgrade cannot change it.
  className: ""

resources:
  requests:
    cpu: 500m
    memory: 2Gi
  limits:
    memory: 2Gi

# A node's heap, such as 4g. Direct memory gets half as much again. Empty: at most 1 GiB, fitted to the memory limit.
heap: ""

# How many Connect workers the memory limit must hold, from 0 to 9. Empty: one if the settings set Connect up.
connectWorkers:

# Nodes without a broker, which run Connect and the HTTP services apart from storage. Their ids begin at 1000.
services:
  replicas: 0
  # Empty: connect, http, mirror and registry.
  roles: []
  # Added to the settings above.
  settings: {}
  # Empty: as for the brokers.
  resources: {}
  heap: ""
  connectWorkers:

# Pods that keep their volume and run no node from their next start on, such as [ottla-2]. For commands that need a stopped node.
hold: []

update:
  # RollingUpdate, or OnDelete: a pod changes only when you delete it.
  strategy: RollingUpdate
  # How long a pod that is to stop waits until the cluster can do without it.
  waitSeconds: 600
  # Upgrades although a pod is not ready. Kubernetes may then stop a second one.
  whileUnready: false
  # Upgrades without the hook that checks the image, the Secrets and the settings.
  skipCheck: false
  # For the pods of hooks, such as one that keeps a service mesh's sidecar away.
  hookAnnotations: {}

# By default all ports have TLS, logins and ACLs. A hook creates the Secret NAME-key with the cluster key, if it is missing.
security:
  # A Secret of your own, with cluster.key and ca.pem from `ottla cluster key`. No hook creates one then.
  keySecret: ""
  # Runs without a cluster key. Whoever reaches a pod can then read and delete all data.
  insecure: false
  # The next two together replace the cluster key. One alone needs "insecure".
  # A Secret with ca.pem and node.pem from `ottla cluster certificates`. All ports then speak TLS.
  certificatesSecret: ""
  # A Secret with the key "password". Clients then log in with SCRAM-SHA-512, and ACLs apply.
  passwordSecret: ""
  # The first user, who has that password and may do everything.
  admin: admin

# Further Secrets, mounted at /etc/ottla/secrets/NAME. A setting reads one as ${dir:/etc/ottla/secrets/NAME:KEY}.
secrets: []

# A service for each pod, for Kafka clients outside Kubernetes.
external:
  # none, NodePort or LoadBalancer.
  type: none
  # The host that clients reach a pod by. {id} is the node id. With NodePort, {nodeIP} (the default) and {nodeName}
  # are those of the pod's machine.
  host: ""
  # With NodePort, a pod's port is this plus its node id.
  firstNodePort: 31090
  # Of each service. {id} is replaced in the values.
  annotations: {}
  # With LoadBalancer, the networks that may connect, such as 192.0.2.0/24. Empty: all.
  sourceRanges: []
  # A Secret with tls.crt and tls.key for these clients. Empty: the node's own certificate.
  tlsSecret: ""
  # Allows outside access without logins. Whoever reaches it can then read and delete all data.
  acceptUnauthenticated: false
  # Ends the warning about outside access without TLS, where records travel in clear.
  acceptUnencrypted: false

# Topics, users, ACLs and so on, which a Job applies after each installation and upgrade. See docs/apply.md.
apply:
  # The texts of the YAML files and their schemas, by file name.
  files: {}
  # The Job's variables for ${env:NAME}, as in a container. Take secrets with valueFrom.
  env: []
  # What has one of these prefixes and is not in the files is deleted.
  prune: []
  # Whether a plan may lose data. Otherwise such a plan fails the Job, and changes nothing.
  acceptLoss: false

racks:
  # Where a node's rack comes from.
  #   podLabel: the pod's label topology.kubernetes.io/zone, which Kubernetes copies from the machine from 1.35 on.
  #   nodeLabel: an init container reads the machine's label. The chart creates a ClusterRole for that.
  #   none
  from: podLabel

# Whether Kubernetes may put more pods on one host or in one zone than on another: ScheduleAnyway or DoNotSchedule.
spread:
  hosts: ScheduleAnyway
  zones: ScheduleAnyway

networkPolicy:
  # Only the nodes may reach ports.cluster and ports.internal.
  enabled: true
  # NetworkPolicy peers that may reach ports.kafka and ports.http. Empty: everybody.
  clients: []

# These need the Prometheus Operator.
monitoring:
  podMonitor: false
  # The rules of files/alerts.yml. They need the podMonitor.
  rules: false
  # The labels by which your Prometheus selects both.
  labels: {}
  # A Secret with "username" and "password" of a user who may describe the cluster. Only an open cluster needs none.
  loginSecret: ""

ports:
  kafka: 9092
  external: 9093
  internal: 9094
  http: 8080
  cluster: 2551

clusterDomain: cluster.local

serviceAccount:
  # An account that exists. Empty: the chart creates one.
  name: ""
  # Of the account that the chart creates, such as one that names a cloud role.
  annotations: {}

# Leaves the user and the groups of the pods to OpenShift. Otherwise they are 10001.
openShift: false
# These replace fields of the chart's security contexts.
podSecurityContext: {}
containerSecurityContext: {}

# These go into the pods as they are.
env: []
initContainers: []
volumes: []
volumeMounts: []
podLabels: {}
podAnnotations: {}
nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ""
