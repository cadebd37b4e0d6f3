{{- /* Before an upgrade deletes pods, this job removes their members. Otherwise the rest could lose the majority. */}}
{{- $name := include "attune.name" . }}
{{- $leaving := include "attune.leavingMembers" . | fromJsonArray }}
{{- $identity := dict "app.kubernetes.io/component" "shrink" }}
{{- if $leaving }}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-shrink
  {{- include "attune.namespace" $ }}
  labels: {{ include "attune.labels" (list . $identity) }}
  annotations:
    helm.sh/hook: pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 3
  template:
    metadata:
      labels: {{ include "attune.labels" (list . $identity .Values.podLabels) }}
      annotations: {{ toJson .Values.podAnnotations }}
    spec:
      restartPolicy: Never
      {{- /* An account that this upgrade creates does not exist yet. */}}
      serviceAccountName: {{ lookup "apps/v1" "StatefulSet" .Release.Namespace $name | dig "spec" "template" "spec" "serviceAccountName" "default" | quote }}
      automountServiceAccountToken: false
      {{- include "attune.podSettings" . | nindent 6 }}
      containers:
        - name: shrink
          {{- include "attune.container" (list . "shrink.sh") | nindent 10 }}
          args: {{ prepend $leaving "shrink" | toJson }}
          env:
            {{- /* The first voter always stays. */}}
            - {name: FIRST_VOTER, value: {{ $name }}-0}
            {{- include "attune.cliVariables" (list . (printf "%s-0.%s-nodes" $name $name)) | nindent 12 }}
          volumeMounts:
            {{- include "attune.secretMounts" . | nindent 12 }}
{{- end }}
