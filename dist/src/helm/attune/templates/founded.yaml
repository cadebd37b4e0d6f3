{{- /* helm rollback restores the founders of the first revision. This marker survives that, and is deleted with the StatefulSet. */}}
{{- $name := include "attune.name" . }}
{{- $uid := lookup "apps/v1" "StatefulSet" .Release.Namespace $name | dig "metadata" "uid" "" }}
{{- if and $uid (not (include "attune.founders" .)) }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-founded
  {{- include "attune.namespace" $ }}
  labels: {{ include "attune.labels" (list .) }}
  annotations: {helm.sh/resource-policy: keep}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: {{ $name }}, uid: {{ quote $uid }}}]
data: {founded: "true"}
{{- end }}
