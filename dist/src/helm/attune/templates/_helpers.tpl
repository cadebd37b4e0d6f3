{{/* helm upgrade --reuse-values omits the defaults of values that the installed chart lacked, so those may be absent. */}}

{{- define "attune.name" -}}
{{ contains "attune" .Release.Name | ternary .Release.Name (print .Release.Name "-attune") | trunc 40 | trimSuffix "-" }}
{{- end }}

{{/* helm template says "default" if it was given no namespace. Its output must then fit any kubectl apply --namespace. */}}
{{- define "attune.namespace" -}}
{{- if ne .Release.Namespace "default" }}
  namespace: {{ quote .Release.Namespace }}
{{- end }}
{{- end }}

{{/* Helm reads an unquoted 20270102 as a float, and would print it with an exponent. */}}
{{- define "attune.imageTag" -}}
{{ kindIs "float64" .Values.image.tag | ternary (toJson .Values.image.tag) .Values.image.tag }}
{{- end }}

{{- define "attune.tokenSecret" -}}
{{ .Values.existingSecret | default (print (include "attune.name" .) "-token") }}
{{- end }}

{{- define "attune.tlsSecret" -}}
{{ .Values.tls.existingSecret | default (print (include "attune.name" .) "-tls") }}
{{- end }}

{{- define "attune.scheme" -}}
{{ .Values.plainHttp | ternary "http" "https" }}
{{- end }}

{{/* Takes the root context and any maps of labels, of which earlier ones take precedence. */}}
{{- define "attune.labels" -}}
{{- $root := first . }}
{{- $labels := dict "app.kubernetes.io/name" "attune" "app.kubernetes.io/instance" $root.Release.Name }}
{{- range append (rest .) $root.Values.commonLabels }}{{ $labels = merge $labels (default dict .) }}{{ end }}
{{- toJson $labels }}
{{- end }}

{{/* Empty for the namespace's default account. */}}
{{- define "attune.serviceAccount" -}}
{{- $account := .Values.serviceAccount | default dict }}
{{- if $account.name }}{{ $account.name }}{{ else if or $account.create .Values.workloadIdentity }}{{ include "attune.name" . }}{{ end }}
{{- end }}

{{/* The members that this upgrade removes, the last pod first. */}}
{{- define "attune.leavingMembers" -}}
{{- $name := include "attune.name" . }}
{{- $leaving := list }}
{{- range $set, $size := dict $name .Values.voters (print $name "-replica") .Values.readReplicas }}
{{- $live := lookup "apps/v1" "StatefulSet" $.Release.Namespace $set }}
{{- range untilStep (int $size) (dig "spec" "replicas" 0 $live | int) 1 }}
{{- $leaving = prepend $leaving (printf "%s-%d" $set .) }}
{{- end }}
{{- end }}
{{- toJson $leaving }}
{{- end }}

{{/* The first members as --peers lists them. Empty once the cluster has run, so that lost volumes never start a second one. */}}
{{- define "attune.founders" -}}
{{- $name := include "attune.name" . }}
{{- $live := lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
{{- $hasRun := or (dig "status" "readyReplicas" 0 $live) (dig "metadata" "annotations" "attune.dev/existing-cluster" "" $live) }}
{{- if not (or .Values.existingCluster $hasRun) }}
{{- range $n := until (int .Values.voters) }}{{ if $n }},{{ end }}{{ $name }}-{{ $n }}={{ $name }}-{{ $n }}.{{ $name }}-nodes:7421{{ end }}
{{- end }}
{{- end }}

{{/* Takes the root context and the founders. FOUNDED overrules them; see founded.yaml. */}}
{{- define "attune.founderVariables" -}}
- {name: FOUNDERS, value: {{ index . 1 | quote }}}
{{- if index . 1 }}
- name: FOUNDED
  valueFrom: {configMapKeyRef: {name: {{ include "attune.name" (index . 0) }}-founded, key: founded, optional: true}}
{{- end }}
{{- end }}

{{/* Resolves to every voter, also to one that is not ready because it has lost the majority. */}}
{{- define "attune.votersHost" -}}
{{ include "attune.name" . }}-nodes.{{ .Release.Namespace }}.svc
{{- end }}

{{/* Nodes check each other's ids against the certificate. It names all possible ones, so that the cluster can grow. */}}
{{- define "attune.certificateNames" -}}
{{- $name := include "attune.name" . }}
{{- $voters := include "attune.votersHost" . }}
{{- $names := concat (list "localhost" $voters (print $voters ".cluster.local")) .Values.tls.extraNames }}
{{- range $set, $size := dict $name 7 (print $name "-replica") 16 }}
{{- $service := print $set "." $.Release.Namespace }}
{{- $names = concat $names (list $set $service (print $service ".svc") (print $service ".svc.cluster.local") (print "*." $set "-nodes")) }}
{{- range until $size }}{{ $names = append $names (printf "%s-%d" $set .) }}{{ end }}
{{- end }}
{{- toJson (uniq $names) }}
{{- end }}

{{- define "attune.podSettings" -}}
securityContext:
{{- with .Values.podSecurityContext }} {{ toJson . }}
{{- else }}
  runAsNonRoot: true
  runAsUser: 742
  runAsGroup: 742
  fsGroup: 742
  seccompProfile: {type: RuntimeDefault}
{{- end }}
{{- with .Values.priorityClassName }}
priorityClassName: {{ quote . }}
{{- end }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector: {{ toJson . }}
{{- end }}
{{- with .Values.tolerations }}
tolerations: {{ toJson . }}
{{- end }}
volumes:
  - {name: tmp, emptyDir: {}}
  - {name: token, secret: {secretName: {{ include "attune.tokenSecret" . }}, defaultMode: 256}}
  - {name: tls, secret: {secretName: {{ include "attune.tlsSecret" . }}, defaultMode: 256}}
  {{- range .Values.extraVolumes }}
  - {{ toJson . }}
  {{- end }}
{{- end }}

{{/* Takes the root context and the name of a script in files/. */}}
{{- define "attune.container" -}}
{{- $root := index . 0 -}}
image: "{{ $root.Values.image.repository }}{{ with $root.Values.image.digest }}@{{ . }}{{ else }}:{{ include "attune.imageTag" $root }}{{ end }}"
imagePullPolicy: {{ $root.Values.image.pullPolicy }}
command:
  - sh
  - -ec
  - |
    {{- $root.Files.Get (print "files/" (index . 1)) | trim | nindent 4 }}
resources:
  {{- toYaml $root.Values.resources | nindent 2 }}
securityContext: {{ include "attune.containerSecurityContext" $root }}
{{- end }}

{{- define "attune.containerSecurityContext" -}}
{{- $restricted := dict "allowPrivilegeEscalation" false "readOnlyRootFilesystem" true "capabilities" (dict "drop" (list "ALL")) }}
{{- .Values.containerSecurityContext | default $restricted | toJson }}
{{- end }}

{{- define "attune.secretMounts" -}}
- {name: token, mountPath: /secrets/token}
- {name: tls, mountPath: /secrets/tls}
- {name: tmp, mountPath: /tmp}
{{- end }}

{{/* Takes the root context and a host. */}}
{{- define "attune.cliVariables" -}}
- {name: ATTUNE_ENDPOINTS, value: "{{ include "attune.scheme" (index . 0) }}://{{ index . 1 }}:7420"}
- {name: ATTUNE_CA_FILE, value: /secrets/tls/ca.crt}
- {name: ATTUNE_TOKEN_FILE, value: /secrets/token/token}
{{- end }}

{{/* Takes the root context and the field that holds a port's number. */}}
{{- define "attune.clientPorts" -}}
{{- $field := index . 1 -}}
- {name: api, {{ $field }}: 7420}
{{- range $api, $settings := (index . 0).Values.compatibilityApis }}
- {name: {{ $api }}, {{ $field }}: {{ $settings.port }}}
{{- if eq $api "nacos" }}
- {name: nacos-grpc, {{ $field }}: {{ add $settings.port 1000 }}}
{{- else if eq $api "openfeature" }}
- {name: flagd-sync, {{ $field }}: {{ sub $settings.port 1 }}}
- {name: flagd, {{ $field }}: {{ sub $settings.port 3 }}}
{{- end }}
{{- end }}
{{- end }}

{{- define "attune.claim" -}}
accessModes: [ReadWriteOnce]
{{- with .className }}
storageClassName: {{ quote . }}
{{- end }}
resources: {requests: {storage: {{ .size }}}}
{{- end }}
