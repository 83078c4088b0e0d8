{{- /* Only an upgrade that removes pods has the hook, so that any other can repair a cluster that is down. */}}
{{- $running := include "ottla.running" . | fromJson | dig "spec" "replicas" 0 | int }}
{{- with untilStep (int .Values.replicas) $running 1 -}}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "ottla.name" $ }}-scale-down
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "ottla.labels" $ | nindent 4 }}
  annotations:
    helm.sh/hook: pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 0
  activeDeadlineSeconds: 240
  template:
    metadata: {{- include "ottla.hookMetadata" $ | nindent 6 }}
    spec:
      {{- include "ottla.pod" $ | nindent 6 }}
      restartPolicy: Never
      containers:
        - name: check
          {{- include "ottla.container" $ | nindent 10 }}
          command:
            - bash
            - -c
            - for id in {{ join " " . }}; do ottla cluster decommission "$id" --check "$@" || exit; done
            - check
          args:
            - --bootstrap={{ include "ottla.firstPods" (list $ $.Values.ports.kafka) }}
            {{- range include "ottla.credentials" $ | fromJsonArray }}
            - {{ . }}
            {{- end }}
          resources:
            requests: {cpu: 100m, memory: 384Mi}
            limits: {memory: 384Mi}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            {{- include "ottla.securityMounts" $ | indent 12 }}
      volumes:
        - name: tmp
          emptyDir: {}
        {{- include "ottla.securityVolumes" (list $ "ca.pem") | indent 8 }}
{{- end }}
