{{- /*
Generated Secrets outlive the release, like its volumes. They are immutable: where lookup does not work, each rendering has new
content, which must never replace the encryption keys or the CA.
*/}}
{{- $name := include "attune.name" . }}
{{- if not .Values.existingSecret }}
{{- $live := lookup "v1" "Secret" .Release.Namespace (include "attune.tokenSecret" .) }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "attune.tokenSecret" . }}
  {{- include "attune.namespace" $ }}
  labels: {{ include "attune.labels" (list .) }}
  annotations: {helm.sh/resource-policy: keep}
immutable: true
data:
  {{- if $live }}
  {{- toYaml $live.data | nindent 2 }}
  {{- else }}
  token: {{ print "attune_" (randAlphaNum 43) | b64enc }}
  secret-keys: {{ printf "k-%s %s\n" (randAlphaNum 8 | lower) (randBytes 32) | b64enc }}
  {{- end }}
{{- end }}
{{- if and .Values.tls.issuerRef .Values.tls.existingSecret }}
{{- fail "tls.issuerRef and tls.existingSecret exclude each other" }}
{{- else if .Values.tls.issuerRef }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}
  {{- include "attune.namespace" $ }}
  labels: {{ include "attune.labels" (list .) }}
spec:
  secretName: {{ include "attune.tlsSecret" . }}
  issuerRef: {{ toJson .Values.tls.issuerRef }}
  privateKey: {algorithm: ECDSA}
  commonName: {{ $name }}
  dnsNames: {{ include "attune.certificateNames" . }}
  usages: [digital signature, server auth, client auth]
{{- else if not .Values.tls.existingSecret }}
{{- $data := (lookup "v1" "Secret" .Release.Namespace (include "attune.tlsSecret" .)).data }}
{{- if not $data }}
{{- $ca := genCAWithKey (print $name " CA") 3650 (genPrivateKey "ecdsa") }}
{{- $certificate := genSignedCertWithKey $name nil (include "attune.certificateNames" . | fromJsonArray) 3650 $ca (genPrivateKey "ecdsa") }}
{{- $data = dict "ca.crt" (b64enc $ca.Cert) "tls.crt" (b64enc $certificate.Cert) "tls.key" (b64enc $certificate.Key) }}
{{- end }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "attune.tlsSecret" . }}
  {{- include "attune.namespace" $ }}
  labels: {{ include "attune.labels" (list .) }}
  annotations: {helm.sh/resource-policy: keep}
type: kubernetes.io/tls
immutable: true
data:
  {{- toYaml $data | nindent 2 }}
---
# For clients, who must not read the private key.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-ca
  {{- include "attune.namespace" $ }}
  labels: {{ include "attune.labels" (list .) }}
immutable: true
data:
  ca.crt: {{ get $data "ca.crt" | b64dec | quote }}
{{- end }}
