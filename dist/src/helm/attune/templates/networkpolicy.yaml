{{- $name := include "attune.name" . }}
{{- $policy := .Values.networkPolicy | default dict }}
{{- if $policy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
  {{- include "attune.namespace" $ }}
  labels: {{ include "attune.labels" (list .) }}
spec:
  podSelector:
    matchExpressions: [{key: app, operator: In, values: [{{ $name }}, {{ $name }}-replica]}]
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchExpressions: [{key: app, operator: In, values: [{{ $name }}, {{ $name }}-replica]}]
    - ports:
        {{- range include "attune.clientPorts" (list . "port") | fromYamlArray }}
        - port: {{ .port }}
        {{- end }}
      {{- with $policy.clients }}
      from:
        # The chart's own jobs.
        - podSelector:
            matchLabels: {app.kubernetes.io/name: attune, app.kubernetes.io/instance: {{ quote $.Release.Name }}}
        {{- range . }}
        - {{ toJson . }}
        {{- end }}
      {{- end }}
{{- end }}
