# Three nodes that survive the loss of one. Generated from the chart in ../helm. First make two secrets in the same namespace:
#
#   kubectl create secret generic attune-token --from-literal=token="attune_$(openssl rand -hex 32 | cut -c1-43)" \
#     --from-literal=secret-keys="k1 $(openssl rand -base64 32)"
#   kubectl create secret generic attune-tls --from-file=tls.crt --from-file=tls.key --from-file=ca.crt
#
# Keep a copy of secret-keys: it decrypts the secret values in your backups.
# The certificate names attune-0, attune-1, attune-2, attune, attune.NAMESPACE.svc, attune-nodes.NAMESPACE.svc, localhost and *.attune-nodes as DNS names.
# To grow the cluster, add the names of the further pods. cert-manager can issue the certificate.
# The pods meet the "restricted" Pod Security Standard. Set `image` to where you have pushed or loaded it.
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: attune
  labels: {"app":"attune","app.kubernetes.io/component":"voter","app.kubernetes.io/instance":"attune","app.kubernetes.io/name":"attune"}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: attune}
---
apiVersion: v1
kind: Service
metadata:
  name: attune
  labels: {"app":"attune","app.kubernetes.io/component":"voter","app.kubernetes.io/instance":"attune","app.kubernetes.io/name":"attune"}
spec:
  type: ClusterIP
  selector: {app: attune}
  ports:
    - {name: api, port: 7420}
---
# Also lists the nodes that are not ready. Nodes find each other by it, and clients find a node that has lost the majority.
apiVersion: v1
kind: Service
metadata:
  name: attune-nodes
  labels: {"app":"attune","app.kubernetes.io/component":"voter","app.kubernetes.io/instance":"attune","app.kubernetes.io/name":"attune"}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: attune}
  ports:
    - {name: api, port: 7420}
    - {name: peers, port: 7421}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: attune
  labels: {"app":"attune","app.kubernetes.io/component":"voter","app.kubernetes.io/instance":"attune","app.kubernetes.io/name":"attune"}
spec:
  serviceName: attune-nodes
  replicas: 3
  # They wait for each other before they are ready.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: attune}
  template:
    metadata:
      labels: {"app":"attune","app.kubernetes.io/component":"voter","app.kubernetes.io/instance":"attune","app.kubernetes.io/name":"attune"}
    spec:
      terminationGracePeriodSeconds: 65
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 742
        runAsGroup: 742
        fsGroup: 742
        seccompProfile: {type: RuntimeDefault}
      volumes:
        - {name: tmp, emptyDir: {}}
        - {name: token, secret: {secretName: attune-token, defaultMode: 256}}
        - {name: tls, secret: {secretName: attune-tls, defaultMode: 256}}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app: attune}
      containers:
        - name: attune
          image: "attune:latest"
          imagePullPolicy: IfNotPresent
          command:
            - sh
            - -ec
            - |
              # A node reads its encryption keys from its data directory.
              [ ! -e /secrets/token/secret-keys ] || install -m 600 /secrets/token/secret-keys /data/
              [ -z "$FOUNDED" ] || FOUNDERS=
              case ,$FOUNDERS in
                *,"$ATTUNE_SERVER_ID"=*) export ATTUNE_SERVER_PEERS="$FOUNDERS" ;;
                *)
                  export ATTUNE_SERVER_JOIN="$CLUSTER:7420" ATTUNE_SERVER_PEERS="$ATTUNE_SERVER_ID=$PEER_ADDRESS"
                  trap 'exit 1' TERM
                  [ -e /data/identity.properties ] || until bash -c ": < /dev/tcp/$CLUSTER/7420" 2> /dev/null; do
                    echo "Waiting for a ready node behind the Service $CLUSTER" && sleep 5
                  done
                  set -- "$ROLE"
                  ;;
              esac
              exec attune server "$@"
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 250m
              memory: 1Gi
          securityContext: {"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]},"readOnlyRootFilesystem":true}
          ports:
            - {name: api, containerPort: 7420}
            - {name: peers, containerPort: 7421}
          env:
            - name: ATTUNE_SERVER_ID
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            # The founders create the cluster. Any other pod joins it.
            - {name: FOUNDERS, value: "attune-0=attune-0.attune-nodes:7421,attune-1=attune-1.attune-nodes:7421,attune-2=attune-2.attune-nodes:7421"}
            - name: FOUNDED
              valueFrom: {configMapKeyRef: {name: attune-founded, key: founded, optional: true}}
            - {name: CLUSTER, value: attune}
            - {name: ROLE, value: --voter}
            - {name: PEER_ADDRESS, value: "$(ATTUNE_SERVER_ID).attune-nodes:7421"}
            # The heap follows the memory limit.
            - {name: ATTUNE_HEAP, value: "50%"}
            - {name: ATTUNE_SERVER_LISTEN, value: "0.0.0.0:7420"}
            - {name: ATTUNE_SERVER_PEER_LISTEN, value: "0.0.0.0:7421"}
            - {name: ATTUNE_SERVER_API_ADDRESS, value: "$(ATTUNE_SERVER_ID).attune-nodes:7420"}
            - {name: ATTUNE_SERVER_BOOTSTRAP_TOKEN_FILE, value: /secrets/token/token}
            - {name: ATTUNE_SERVER_TOKEN_FILE, value: /secrets/token/token}
            - {name: ATTUNE_SERVER_JOIN_AUTHORITY, value: /secrets/tls/ca.crt}
            - {name: ATTUNE_SERVER_TLS_CERTIFICATE, value: /secrets/tls/tls.crt}
            - {name: ATTUNE_SERVER_TLS_KEY, value: /secrets/tls/tls.key}
            - {name: ATTUNE_SERVER_PEER_TLS_CERTIFICATE, value: /secrets/tls/tls.crt}
            - {name: ATTUNE_SERVER_PEER_TLS_KEY, value: /secrets/tls/tls.key}
            - {name: ATTUNE_SERVER_PEER_TLS_AUTHORITY, value: /secrets/tls/ca.crt}
            # For kubectl exec.
            - {name: ATTUNE_ENDPOINTS, value: "https://localhost:7420"}
            - {name: ATTUNE_CA_FILE, value: /secrets/tls/ca.crt}
            - {name: ATTUNE_TOKEN_FILE, value: /secrets/token/token}
          lifecycle:
            # A terminating pod gets requests until every proxy has noticed.
            preStop: {exec: {command: [sleep, "15"]}}
          startupProbe:
            httpGet: {path: /healthz, port: api, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 150
          livenessProbe:
            httpGet: {path: /healthz, port: api, scheme: HTTPS}
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: api, scheme: HTTPS}
            periodSeconds: 5
            timeoutSeconds: 5
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: token, mountPath: /secrets/token}
            - {name: tls, mountPath: /secrets/tls}
            - {name: tmp, mountPath: /tmp}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 10Gi}}
