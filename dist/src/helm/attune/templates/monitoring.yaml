{{- $name := include "attune.name" . }}
{{- if .Values.metrics.tokenSecret }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $name }}
  {{- include "attune.namespace" $ }}
  labels: {{ include "attune.labels" (list . .Values.metrics.labels) }}
spec:
  selector:
    matchExpressions:
      - {key: app, operator: In, values: [{{ $name }}, {{ $name }}-replica]}
  podMetricsEndpoints:
    - port: api
      scheme: {{ include "attune.scheme" . }}
      authorization:
        credentials: {name: {{ quote .Values.metrics.tokenSecret }}, key: token}
      {{- if not .Values.plainHttp }}
      tlsConfig:
        serverName: {{ $name }}
        ca:
          secret: {name: {{ include "attune.tlsSecret" . }}, key: ca.crt}
      {{- end }}
      relabelings:
        # The alerts expect one job for each cluster, whose name begins with "attune".
        - {targetLabel: job, replacement: "attune/{{ .Release.Namespace }}/{{ $name }}"}
        - {targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name]}
{{- end }}
{{- with .Values.metrics.rules }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  {{- include "attune.namespace" $ }}
  labels: {{ include "attune.labels" (list $ $.Values.metrics.labels) }}
spec:
  {{- nindent 2 . }}
{{- end }}
