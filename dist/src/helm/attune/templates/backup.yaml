{{- $name := include "attune.name" . }}
{{- $offsite := .Values.offsiteBackups | default dict }}
{{- $identity := dict "app.kubernetes.io/component" "backup" }}
{{- if $offsite.upload }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ $name }}-backup
  {{- include "attune.namespace" $ }}
  labels: {{ include "attune.labels" (list . $identity) }}
spec:
  schedule: {{ $offsite.schedule | default "17 * * * *" | quote }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      # An upload that hangs would otherwise prevent all later ones.
      activeDeadlineSeconds: 3000
      template:
        metadata:
          labels: {{ include "attune.labels" (list . $identity .Values.podLabels) }}
          annotations: {{ toJson .Values.podAnnotations }}
        spec:
          restartPolicy: Never
          serviceAccountName: {{ include "attune.serviceAccount" . | default "default" | quote }}
          automountServiceAccountToken: false
          {{- include "attune.podSettings" . | nindent 10 }}
            - {name: backup, emptyDir: {}}
            - {name: upload-tmp, emptyDir: {}}
          initContainers:
            - name: save
              {{- include "attune.container" (list . "backup.sh") | nindent 14 }}
              env:
                - {name: CLUSTER, value: {{ $name }}}
                {{- include "attune.cliVariables" (list . $name) | nindent 16 }}
              volumeMounts:
                - {name: backup, mountPath: /backup}
                {{- include "attune.secretMounts" . | nindent 16 }}
          containers:
            {{- /* The upload gets neither the token nor the keys. */}}
            {{- $mounts := concat (list (dict "name" "backup" "mountPath" "/backup") (dict "name" "upload-tmp" "mountPath" "/tmp")) ($offsite.upload.volumeMounts | default list) }}
            {{- $defaults := dict "name" "upload" "securityContext" (include "attune.containerSecurityContext" . | fromJson) }}
            {{- /* Cloud CLIs cache credentials in their home, and only /tmp is writable. A mount may be meant for the image's own home. */}}
            {{- $env := $offsite.upload.env | default list }}
            {{- $ownHome := false }}
            {{- range $env }}{{ if eq .name "HOME" }}{{ $ownHome = true }}{{ end }}{{ end }}
            {{- range $mounts }}{{ if regexMatch "^/(root|home)(/|$)|/[.]" .mountPath }}{{ $ownHome = true }}{{ end }}{{ end }}
            {{- if not $ownHome }}{{ $env = prepend $env (dict "name" "HOME" "value" "/tmp") }}{{ end }}
            - {{ mergeOverwrite $defaults $offsite.upload (dict "volumeMounts" $mounts "env" $env) | toJson }}
{{- end }}
