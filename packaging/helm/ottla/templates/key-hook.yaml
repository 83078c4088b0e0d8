{{- /* Creates the Secret with the cluster key if it is missing. The Secret is no part of the release, so Helm never changes or deletes it. */}}
{{- define "ottla.keyHookMetadata" -}}
{{- $root := first . -}}
name: {{ include "ottla.name" $root }}-create-key
namespace: {{ $root.Release.Namespace }}
labels: {{- include "ottla.labels" $root | nindent 2 }}
annotations:
  helm.sh/hook: pre-install,pre-upgrade
  helm.sh/hook-weight: {{ last . | quote }}
  helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
{{- end }}

{{- if and (include "ottla.keySecret" .) (not .Values.security.keySecret) }}
{{- $name := print (include "ottla.name" .) "-create-key" }}
apiVersion: v1
kind: ServiceAccount
metadata: {{- include "ottla.keyHookMetadata" (list . -5) | nindent 2 }}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {{- include "ottla.keyHookMetadata" (list . -5) | nindent 2 }}
rules:
  # Kubernetes cannot limit this verb to one name. The hook can read and change no Secret.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create]
  - apiGroups: [apps]
    resources: [statefulsets]
    resourceNames: [{{ include "ottla.name" . }}]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {{- include "ottla.keyHookMetadata" (list . -4) | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $name }}
subjects:
  - kind: ServiceAccount
    name: {{ $name }}
    namespace: {{ .Release.Namespace }}
---
apiVersion: v1
kind: ConfigMap
metadata: {{- include "ottla.keyHookMetadata" (list . -4) | nindent 2 }}
data: {{- (.Files.Glob "files/{api,create-key}.sh").AsConfig | nindent 2 }}
---
apiVersion: batch/v1
kind: Job
metadata: {{- include "ottla.keyHookMetadata" (list . -3) | nindent 2 }}
spec:
  backoffLimit: 0
  activeDeadlineSeconds: 240
  template:
    metadata: {{- include "ottla.hookMetadata" . | nindent 6 }}
    spec:
      {{- include "ottla.pod" . | nindent 6 }}
      serviceAccountName: {{ $name }}
      {{- include "ottla.hookAffinity" . | nindent 6 }}
      restartPolicy: Never
      containers:
        - name: create-key
          {{- include "ottla.container" . | nindent 10 }}
          command: [bash, /etc/ottla/config/create-key.sh, /etc/ottla/account, /tmp]
          env:
            - {name: NAMESPACE, value: {{ quote .Release.Namespace }}}
            - {name: SECRET, value: {{ include "ottla.keySecret" . | quote }}}
            - {name: STATEFUL_SET, value: {{ include "ottla.name" . | quote }}}
            - {name: SECURITY, value: {{ include "ottla.security" . | quote }}}
            - {name: REFUSAL, value: {{ include "ottla.securityChange" . | quote }}}
          resources:
            requests: {cpu: 100m, memory: 384Mi}
            limits: {{- merge (dict "memory" "384Mi") (pick ((.Values.resources).limits | default dict) "cpu") | toYaml | nindent 14 }}
          volumeMounts:
            - {name: config, mountPath: /etc/ottla/config, readOnly: true}
            - {name: account, mountPath: /etc/ottla/account, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: config
          configMap:
            name: {{ $name }}
        # The new key never reaches the machine's disk.
        - name: tmp
          emptyDir: {medium: Memory}
        {{- include "ottla.accountVolume" . | nindent 8 }}
{{- end }}
