# No image is published. Build deploy/container/Containerfile, and push or load the result.
image:
  repository: attune
  # Quote a tag such as "1.10", which YAML would read as 1.1.
  tag: latest
  # Such as sha256:…; takes precedence over the tag.
  digest: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# The nodes that vote, 1 to 7. Three survive the loss of one.
voters: 3
# The nodes that only serve clients, up to 16. They have the Service NAME-replica.
readReplicas: 0

# Whether a pod with an empty volume must join the cluster instead of creating it. helm upgrade finds this out. Tools that use
# helm template, such as Argo CD, cannot: set it to true after the first installation.
existingCluster: false
# Whether the pods of a new cluster wait for a backup to be uploaded.
restore: false
# Whether to restore a backup although the encryption keys of the Secret below do not decrypt its secrets.
restoreWithoutKeys: false

# A Secret with the first administrator token in `token`, and the encryption keys in `secret-keys`. Default: generated once.
existingSecret: ""

# The certificate for clients and for other nodes. Default: a CA and a certificate for ten years, generated once. That CA
# is published in the ConfigMap NAME-ca.
tls:
  # A cert-manager issuer that provides ca.crt and accepts internal names, such as {kind: ClusterIssuer, name: internal-ca}.
  issuerRef: {}
  # A Secret with tls.crt, tls.key and ca.crt.
  existingSecret: ""
  # Further DNS names of the certificate.
  extraNames: []

# Lets trust rules use the issuer `kubernetes`. The nodes get a service account token, to fetch the API server's public keys.
workloadIdentity: false
serviceAccount:
  # An existing account for the nodes. Default: the namespace's, unless `create` or `workloadIdentity` is set.
  name: ""
  create: false
  annotations: {}

# The Service NAME. Add its external names to tls.extraNames before the installation.
service:
  type: ClusterIP
  annotations: {}
  loadBalancerSourceRanges: []

networkPolicy:
  # Opens the peer port only to the nodes.
  enabled: false
  # The `from` entries that may use the other ports: applications, the ingress controller and Prometheus. Default: everybody.
  clients: []

# Serves clients without TLS, for a service mesh or a trusted network. Tokens stay required, and nodes use TLS between them.
plainHttp: false
# The addresses or CIDR ranges of the ingress controller or mesh.
trustedProxies: []

ingress:
  # An Ingress is created if this is set.
  host: ""
  className: ""
  # The Secret with the certificate for the host.
  tlsSecret: ""
  annotations: {}

# Ports by name, such as nacos: {port: 8848}. `options` are those of --facade, and replace the default, plain or tls.
compatibilityApis: {}

# Objects for the Prometheus Operator.
metrics:
  # A PodMonitor is created if this names a Secret whose key `token` has a token with the role monitor.
  tokenSecret: ""
  # A PrometheusRule is created from this text: --set-file metrics.rules=deploy/monitoring/alerts.yml
  rules: ""
  # The labels by which your Prometheus selects both.
  labels: {}

# Kubernetes does not allow these two sections to change after the installation, except `minutes` and `keep`.
storage:
  size: 10Gi
  className: ""
backups:
  # Each voter saves backups to a second volume.
  enabled: true
  size: 10Gi
  className: ""
  minutes: 60
  keep: 48

# Backups that leave the cluster. A CronJob is created if `upload` is set.
offsiteBackups:
  schedule: "17 * * * *"
  # A container that copies the one file in /backup to your storage. It can write to /tmp, and mount extraVolumes.
  upload: {}

# The heap is half of the memory limit.
resources:
  requests: {cpu: 250m, memory: 1Gi}
  limits: {memory: 1Gi}

# `required` leaves a pod pending rather than put two nodes on one host.
antiAffinity: preferred
# The affinity of the nodes' pods. A podAntiAffinity here replaces `antiAffinity`.
affinity: {}
nodeSelector: {}
tolerations: []
# The label selector is added. One node in each zone: [{topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}]
topologySpreadConstraints: []
priorityClassName: ""
# How long a terminating pod keeps serving, until proxies and load balancers have stopped sending requests to it.
shutdownDelaySeconds: 15

# Added to all objects and pods.
commonLabels: {}
podLabels: {}
podAnnotations: {}

# Each replaces its default, which meets the level `restricted` as user and group 742. The pods need an fsGroup. OpenShift assigns
# that and the user: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
podSecurityContext: {}
containerSecurityContext: {}

# Further options of attune server without their dashes, such as oidc-issuer: https://login.example.com
options: {}
# Added to the container and the pod as they are.
extraEnv: []
extraVolumes: []
extraVolumeMounts: []
# Further objects, such as a route. They get the namespace and the labels, and their strings are Helm templates.
extraObjects: []
