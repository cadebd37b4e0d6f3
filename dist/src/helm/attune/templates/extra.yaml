{{- range .Values.extraObjects }}
{{- $object := tpl (toYaml .) $ | fromYaml }}
{{- with $object.Error }}{{ fail (print "extraObjects: " .) }}{{ end }}
{{- $metadata := include "attune.namespace" $ | fromYaml | merge (dict "labels" (include "attune.labels" (list $) | fromJson)) }}
---
{{ merge $object (dict "metadata" $metadata) | toYaml }}
{{- end }}
