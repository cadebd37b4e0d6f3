{{- /* The voters and the read replicas: each group has a StatefulSet, its Services and a disruption budget. */}}
{{- $cluster := include "attune.name" . }}
{{- $scheme := include "attune.scheme" . }}
{{- range $role := list "voter" "replica" }}
{{- $votes := eq $role "voter" }}
{{- $name := $votes | ternary $cluster (print $cluster "-replica") }}
{{- $size := $votes | ternary $.Values.voters $.Values.readReplicas | int }}
{{- $founders := $votes | ternary (include "attune.founders" $) "" }}
{{- $backups := and $votes $.Values.backups.enabled }}
{{- $identity := dict "app" $name "app.kubernetes.io/component" $role }}
{{- $labels := include "attune.labels" (list $ $identity) }}
{{- $service := and $votes $.Values.service | default dict }}
{{- $delay := hasKey $.Values "shutdownDelaySeconds" | ternary $.Values.shutdownDelaySeconds 15 | int }}
{{- if $size }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  {{- include "attune.namespace" $ }}
  labels: {{ $labels }}
  {{- with $service.annotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  type: {{ $service.type | default "ClusterIP" }}
  {{- with $service.loadBalancerSourceRanges }}
  loadBalancerSourceRanges: {{ toJson . }}
  {{- end }}
  selector: {app: {{ $name }}}
  ports:
    {{- include "attune.clientPorts" (list $ "port") | nindent 4 }}
---
# Also lists the nodes that are not ready. Nodes find each other by it, and clients find a node that has lost the majority.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-nodes
  {{- include "attune.namespace" $ }}
  labels: {{ $labels }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: {{ $name }}}
  ports:
    {{- include "attune.clientPorts" (list $ "port") | nindent 4 }}
    - {name: peers, port: 7421}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  {{- include "attune.namespace" $ }}
  labels: {{ $labels }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: {{ $name }}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  {{- include "attune.namespace" $ }}
  labels: {{ $labels }}
  {{- if not $founders }}
  annotations: {attune.dev/existing-cluster: "true"}
  {{- end }}
spec:
  serviceName: {{ $name }}-nodes
  replicas: {{ $size }}
  # They wait for each other before they are ready.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: {{ $name }}}
  template:
    metadata:
      labels: {{ include "attune.labels" (list $ $identity $.Values.podLabels) }}
      {{- with $.Values.podAnnotations }}
      annotations: {{ toJson . }}
      {{- end }}
    spec:
      terminationGracePeriodSeconds: {{ add $delay 50 }}
      {{- with include "attune.serviceAccount" $ }}
      serviceAccountName: {{ quote . }}
      {{- end }}
      automountServiceAccountToken: {{ $.Values.workloadIdentity | default false }}
      {{- include "attune.podSettings" $ | nindent 6 }}
      {{- with $.Values.topologySpreadConstraints }}
      topologySpreadConstraints:
        {{- range . }}
        - {{ merge (deepCopy .) (dict "labelSelector" (dict "matchLabels" (dict "app" $name))) | toJson }}
        {{- end }}
      {{- end }}
      affinity:
        {{- range $kind, $terms := $.Values.affinity }}
        {{ $kind }}: {{ toJson $terms }}
        {{- end }}
        {{- if not (hasKey ($.Values.affinity | default dict) "podAntiAffinity") }}
        podAntiAffinity:
          {{- if eq $.Values.antiAffinity "required" }}
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: {{ $name }}}
          {{- else }}
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app: {{ $name }}}
          {{- end }}
        {{- end }}
      {{- if and $founders $.Values.restore }}
      initContainers:
        - name: restore
          {{- include "attune.container" (list $ "restore.sh") | nindent 10 }}
          env:
            - name: POD
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            {{- include "attune.founderVariables" (list $ $founders) | nindent 12 }}
            - {name: CONSENSUS, value: {{ dig "consensus" "raft" ($.Values.options | default dict) | quote }}}
            - {name: WITHOUT_KEYS, value: {{ $.Values.restoreWithoutKeys | default false | quote }}}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: token, mountPath: /secrets/token}
            {{- if $backups }}
            - {name: backups, mountPath: /backups, readOnly: true}
            {{- end }}
            - {name: tmp, mountPath: /tmp}
      {{- end }}
      containers:
        - name: attune
          {{- include "attune.container" (list $ "start.sh") | nindent 10 }}
          ports:
            {{- include "attune.clientPorts" (list $ "containerPort") | nindent 12 }}
            - {name: peers, containerPort: 7421}
          env:
            - name: ATTUNE_SERVER_ID
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            # The founders create the cluster. Any other pod joins it.
            {{- include "attune.founderVariables" (list $ $founders) | nindent 12 }}
            - {name: CLUSTER, value: {{ $cluster }}}
            - {name: ROLE, value: --{{ $role }}}
            - {name: PEER_ADDRESS, value: "$(ATTUNE_SERVER_ID).{{ $name }}-nodes:7421"}
            # The heap follows the memory limit.
            - {name: ATTUNE_HEAP, value: "50%"}
            - {name: ATTUNE_SERVER_LISTEN, value: "0.0.0.0:7420"}
            - {name: ATTUNE_SERVER_PEER_LISTEN, value: "0.0.0.0:7421"}
            - {name: ATTUNE_SERVER_API_ADDRESS, value: "$(ATTUNE_SERVER_ID).{{ $name }}-nodes:7420"}
            - {name: ATTUNE_SERVER_BOOTSTRAP_TOKEN_FILE, value: /secrets/token/token}
            - {name: ATTUNE_SERVER_TOKEN_FILE, value: /secrets/token/token}
            - {name: ATTUNE_SERVER_JOIN_AUTHORITY, value: /secrets/tls/ca.crt}
            {{- if $.Values.plainHttp }}
            - {name: ATTUNE_SERVER_PLAIN_HTTP, value: "true"}
            {{- else }}
            - {name: ATTUNE_SERVER_TLS_CERTIFICATE, value: /secrets/tls/tls.crt}
            - {name: ATTUNE_SERVER_TLS_KEY, value: /secrets/tls/tls.key}
            {{- end }}
            - {name: ATTUNE_SERVER_PEER_TLS_CERTIFICATE, value: /secrets/tls/tls.crt}
            - {name: ATTUNE_SERVER_PEER_TLS_KEY, value: /secrets/tls/tls.key}
            - {name: ATTUNE_SERVER_PEER_TLS_AUTHORITY, value: /secrets/tls/ca.crt}
            {{- if $.Values.workloadIdentity }}
            - {name: ATTUNE_SERVER_KUBERNETES_API, value: "https://kubernetes.default.svc"}
            {{- end }}
            {{- with $.Values.trustedProxies }}
            - {name: ATTUNE_SERVER_TRUSTED_PROXIES, value: {{ join "," . | quote }}}
            {{- end }}
            {{- if $backups }}
            - {name: ATTUNE_SERVER_BACKUP_DIR, value: /backups}
            - {name: ATTUNE_SERVER_BACKUP_MINUTES, value: {{ quote $.Values.backups.minutes }}}
            - {name: ATTUNE_SERVER_BACKUP_KEEP, value: {{ quote $.Values.backups.keep }}}
            {{- end }}
            {{- with $.Values.compatibilityApis }}
            - name: ATTUNE_SERVER_FACADE
              value: |-
                {{- range $api, $settings := . }}
                {{ $api }}=0.0.0.0:{{ $settings.port }},{{ $settings.options | default ($.Values.plainHttp | ternary "plain" "tls") }}
                {{- end }}
            {{- end }}
            {{- range $option, $value := $.Values.options }}
            - name: ATTUNE_SERVER_{{ upper $option | replace "-" "_" }}
              value: {{ kindIs "float64" $value | ternary (int64 $value) $value | quote }}
            {{- end }}
            # For kubectl exec.
            {{- include "attune.cliVariables" (list $ "localhost") | nindent 12 }}
            {{- range $.Values.extraEnv }}
            - {{ toJson . }}
            {{- end }}
          lifecycle:
            # A terminating pod gets requests until every proxy has noticed.
            preStop: {exec: {command: [sleep, "{{ $delay }}"]}}
          startupProbe:
            httpGet: {path: /healthz, port: api, scheme: {{ upper $scheme }}}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 150
          livenessProbe:
            httpGet: {path: /healthz, port: api, scheme: {{ upper $scheme }}}
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: api, scheme: {{ upper $scheme }}}
            periodSeconds: 5
            timeoutSeconds: 5
          volumeMounts:
            - {name: data, mountPath: /data}
            {{- if $backups }}
            - {name: backups, mountPath: /backups}
            {{- end }}
            {{- include "attune.secretMounts" $ | nindent 12 }}
            {{- range $.Values.extraVolumeMounts }}
            - {{ toJson . }}
            {{- end }}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        {{- include "attune.claim" $.Values.storage | nindent 8 }}
    {{- if $backups }}
    - metadata: {name: backups}
      spec:
        {{- include "attune.claim" $.Values.backups | nindent 8 }}
    {{- end }}
{{- end }}
{{- end }}
