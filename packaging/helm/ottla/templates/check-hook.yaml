{{- /* Before an upgrade changes anything, one pod for each group runs the new image with the new settings and Secrets. It asks no node. */}}
{{- if not (.Values.update).skipCheck }}
{{- include "ottla.eachGroup" (list . "ottla.checkHook") }}
{{- end }}

{{- define "ottla.checkHook" }}
{{- $name := print (include "ottla.group" .) "-check" }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "ottla.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-upgrade
    helm.sh/hook-weight: "-2"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
data: {{- include "ottla.files" . | nindent 2 }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "ottla.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-upgrade
    helm.sh/hook-weight: "-1"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 0
  activeDeadlineSeconds: 240
  template:
    metadata: {{- include "ottla.hookMetadata" . | nindent 6 }}
    spec:
      {{- include "ottla.pod" . | nindent 6 }}
      {{- /* The chart's own account may not exist yet: some tools run this hook before the first installation too. */}}
      {{- if or (.Values.serviceAccount).name (lookup "v1" "ServiceAccount" .Release.Namespace (include "ottla.account" .)) }}
      serviceAccountName: {{ include "ottla.account" . }}
      {{- end }}
      {{- include "ottla.hookAffinity" . | nindent 6 }}
      restartPolicy: Never
      {{- with .Values.initContainers }}
      initContainers: {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
        - name: check
          {{- include "ottla.container" . | nindent 10 }}
          command: [bash, /etc/ottla/config/check.sh]
          args: {{- include "ottla.args" . | nindent 12 }}
          env:
            - {name: POD_NAME, value: {{ include "ottla.group" . }}-0}
            - {name: POD_INDEX, value: "0"}
            {{- include "ottla.env" . | nindent 12 }}
          resources:
            requests: {cpu: 100m, memory: 384Mi}
            {{- /* The launcher sees the limit that it will see in a node. */}}
            limits: {{- pick ((.Values.resources).limits | default dict) "cpu" "memory" | toYaml | nindent 14 }}
          volumeMounts: {{- include "ottla.mounts" . | nindent 12 }}
      volumes:
        - name: config
          configMap:
            name: {{ $name }}
        - name: data
          emptyDir: {}
        {{- include "ottla.volumes" . | nindent 8 }}
{{- end }}
