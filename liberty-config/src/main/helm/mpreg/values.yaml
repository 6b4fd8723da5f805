# The manual has the steps: docs/how-to/kubernetes.md. values.schema.json refuses a value that is not listed here.

image:
  # Required: the image that you have built from liberty/Containerfile or wildfly/Containerfile.
  repository: ""
  # The chart's version by default.
  tag: ""
  pullPolicy: IfNotPresent
  # Names of Secrets.
  pullSecrets: []

# The name of the StatefulSet and of the clients' Service. By default the release's, with "-mpreg" unless it has that word.
fullnameOverride: ""
clusterDomain: cluster.local

# The number of nodes. Read "Scale" in the manual before you lower it. Two fail over only with mpreg.cluster.witness in config.
replicas: 3

# Keys of docs/reference/configuration.md. From three nodes on, or with a witness, mpreg.queue.replicas is auto unless it is set here.
#   mpreg.queue.max-depth: 50000
config: {}

# The text of a file for mpreg.node.definitions: --set-file definitions=definitions.json
definitions: ""

auth:
  # With false, anyone who can connect may do everything.
  enabled: true
  # The roles of each user. Remove a user of this list with null.
  users:
    admin: [mpreg-admin]
    client: [mpreg-client]
    monitor: [mpreg-viewer]
  # The user as which Prometheus scrapes, and a pod asks whether it may stop.
  monitorUser: monitor
  # A Secret with each user's password under the user's name. Without it the chart generates the passwords.
  existingSecret: ""
  # Whether the image has a user registry of its own, such as LDAP, in place of "users".
  # existingSecret then needs only the password of monitorUser.
  external: false

tls:
  # With false, clients and nodes speak plain HTTP, as within a service mesh.
  enabled: true
  # A Secret with tls.crt, tls.key and ca.crt. Without it the chart generates an authority and a certificate.
  existingSecret: ""
  # Further host names and IP addresses of the generated certificate.
  extraNames: []
  extraAddresses: []

# The secret with which nodes prove their membership.
clusterSecret:
  # Without it the chart generates one.
  existingSecret: ""
  # The keys in that Secret. A node shows the first, and accepts all.
  keys: [secret]

# Each pod's volume; see docs/how-to/sizing.md. Kubernetes lets no upgrade change these values.
persistence:
  size: 16Gi
  # The cluster's default class if empty.
  storageClass: ""

# The heap is half of the memory limit. A limit of the CPU would stall heartbeats.
resources:
  requests:
    cpu: "1"
    memory: 2Gi
  limits:
    memory: 2Gi
jvmOptions: ""

# The Service for clients.
service:
  type: ClusterIP
  # 9443, or 9080 without TLS, if 0.
  port: 0
  annotations: {}

# The time that a node may take to start, which includes reading its journals.
startSeconds: 600
stop:
  # The time for which a pod waits until the cluster can spare it.
  waitSeconds: 300
  # The further time for the hand-over and the end of the server.
  handOverSeconds: 75

podDisruptionBudget:
  enabled: true

# Needs the Prometheus Operator.
serviceMonitor:
  enabled: false
  interval: 30s
  # The labels by which your Prometheus selects its monitors.
  labels: {}

# Whether pods get a machine each: preferred, required or none. A podAntiAffinity in "affinity" replaces it.
antiAffinity: preferred
affinity: {}
# By default pods spread over zones where they can.
topologySpreadConstraints: []
nodeSelector: {}
tolerations: []
priorityClassName: ""
serviceAccountName: ""
podAnnotations: {}
podLabels: {}

# These meet the Pod Security Standard "restricted". Any runAsUser works. On OpenShift, set fsGroup to null.
podSecurityContext:
  runAsNonRoot: true
  runAsGroup: 0
  fsGroup: 1001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]

extraEnv: []
extraVolumes: []
extraVolumeMounts: []
