{{- /* Only an upgrade that removes pods has the hook, so that any other can repair a cluster that is down. */}}
{{- $running := include "ottla.running" . | fromJson | dig "spec" "replicas" 0 | int }}
{{- $security := .Values.security }}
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
            {{- if $security.certificatesSecret }}
            - --tls-ca=/etc/ottla/certificates/ca.pem
            {{- end }}
            {{- if $security.passwordSecret }}
            - --login={{ $security.admin }}
            - --login-password-file=/etc/ottla/admin/password
            {{- end }}
          resources:
            requests: {cpu: 100m, memory: 384Mi}
            limits: {memory: 384Mi}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            {{- if $security.certificatesSecret }}
            - {name: certificates, mountPath: /etc/ottla/certificates, readOnly: true}
            {{- end }}
            {{- if $security.passwordSecret }}
            - {name: admin, mountPath: /etc/ottla/admin, readOnly: true}
            {{- end }}
      volumes:
        - name: tmp
          emptyDir: {}
        {{- with $security.certificatesSecret }}
        {{- include "ottla.secretVolume" (list "certificates" . "ca.pem") | nindent 8 }}
        {{- end }}
        {{- with $security.passwordSecret }}
        {{- include "ottla.secretVolume" (list "admin" . "password") | nindent 8 }}
        {{- end }}
{{- end }}
