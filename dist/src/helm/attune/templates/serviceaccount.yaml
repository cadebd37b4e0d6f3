{{- $account := .Values.serviceAccount | default dict }}
{{- if or $account.create (and .Values.workloadIdentity (not $account.name)) }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "attune.serviceAccount" . | quote }}
  {{- include "attune.namespace" $ }}
  labels: {{ include "attune.labels" (list .) }}
  annotations: {{ $account.annotations | default dict | toJson }}
{{- end }}
