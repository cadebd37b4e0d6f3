{{- if .Values.ingress.host }}
{{- $nginx := dict
  "nginx.ingress.kubernetes.io/backend-protocol" (include "attune.scheme" . | upper)
  "nginx.ingress.kubernetes.io/proxy-body-size" "8m" }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ include "attune.name" . }}
  {{- include "attune.namespace" $ }}
  labels: {{ include "attune.labels" (list .) }}
  annotations: {{ merge (dict) .Values.ingress.annotations $nginx | toJson }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  tls:
    - hosts: [{{ quote .Values.ingress.host }}]
      {{- with .Values.ingress.tlsSecret }}
      secretName: {{ quote . }}
      {{- end }}
  rules:
    - host: {{ quote .Values.ingress.host }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service: {name: {{ include "attune.name" . }}, port: {name: api}}
{{- end }}
