{{- /* After each installation and upgrade, a Job gives the cluster what the files under apply describe. */}}
{{- $apply := .Values.apply | default dict }}
{{- if $apply.files }}
{{- $name := print (include "ottla.name" .) "-apply" }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "ottla.labels" . | nindent 4 }}
data: {{- toYaml $apply.files | nindent 2 }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "ottla.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: post-install,post-upgrade
    helm.sh/hook-delete-policy: before-hook-creation
spec:
  {{- /* A rolling update may interrupt a run. Exit code 2 is a mistake in the files, which a second run would only repeat. */}}
  backoffLimit: 3
  podFailurePolicy:
    rules:
      - action: FailJob
        onExitCodes: {operator: In, values: [2]}
  activeDeadlineSeconds: 1800
  template:
    metadata: {{- include "ottla.hookMetadata" . | nindent 6 }}
    spec:
      {{- include "ottla.pod" . | nindent 6 }}
      {{- include "ottla.hookAffinity" . | nindent 6 }}
      restartPolicy: Never
      containers:
        - name: apply
          {{- include "ottla.container" . | nindent 10 }}
          command:
            - bash
            - -c
            {{- /* Topics need their brokers, and Helm starts the hook before these are ready. */}}
            - |
              for broker in {{ include "ottla.firstPods" (list . .Values.ports.kafka) | replace "," " " }}; do
                until ottla topic list --bootstrap="$broker" {{ include "ottla.credentials" . | fromJsonArray | join " " }} >/dev/null; do sleep 3; done
              done
              exec ottla apply "$@"
            - apply
          args:
            - /etc/ottla/apply
            - --execute
            - --bootstrap={{ include "ottla.firstPods" (list . .Values.ports.kafka) }}
            - --url={{ include "ottla.scheme" . }}://{{ include "ottla.name" . }}{{ if (.Values.services).replicas }}-services{{ end }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}:{{ .Values.ports.http }}
            {{- range include "ottla.credentials" . | fromJsonArray }}
            - {{ . }}
            {{- end }}
            {{- range $apply.prune }}
            - {{ print "--prune=" . | quote }}
            {{- end }}
            {{- if $apply.acceptLoss }}
            - --yes
            {{- end }}
          {{- with $apply.env }}
          env: {{- toYaml . | nindent 12 }}
          {{- end }}
          resources:
            requests: {cpu: 100m, memory: 512Mi}
            limits: {memory: 512Mi}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: files, mountPath: /etc/ottla/apply, readOnly: true}
            {{- include "ottla.securityMounts" . | indent 12 }}
      volumes:
        - name: tmp
          emptyDir: {}
        - name: files
          configMap:
            name: {{ $name }}
        {{- include "ottla.securityVolumes" (list . "ca.pem") | indent 8 }}
{{- end }}
