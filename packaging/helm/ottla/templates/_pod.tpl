{{/* What the pods of the nodes and of the hook share. It meets the "restricted" pod security standard. */}}
{{- define "ottla.pod" -}}
automountServiceAccountToken: false
enableServiceLinks: false
securityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  # Otherwise every start would walk through all log files.
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- range $key, $value := pick .Values "nodeSelector" "tolerations" "priorityClassName" }}
{{- if $value }}
{{ dict $key $value | toYaml }}
{{- end }}
{{- end }}
{{- end }}

{{- define "ottla.container" -}}
image: {{ printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]
{{- end }}

{{/* A Secret as a volume that only the pod's group can read: (list VOLUME SECRET KEY...). Without keys it has all. */}}
{{- define "ottla.secretVolume" -}}
- name: {{ index . 0 }}
  secret:
    secretName: {{ index . 1 | quote }}
    defaultMode: 288 # 0440
    {{- with rest (rest .) }}
    items:
      {{- range . }}
      - {key: {{ . }}, path: {{ . }}}
      {{- end }}
    {{- end }}
{{- end }}

{{/* The Secrets under /etc/ottla/secrets, as a JSON array. */}}
{{- define "ottla.secrets" -}}
{{ append .Values.secrets .Values.external.tlsSecret | compact | uniq | toJson }}
{{- end }}

{{/* The StatefulSet that runs now, as JSON. Empty at an installation, and where Helm renders without a cluster. */}}
{{- define "ottla.running" -}}
{{ lookup "apps/v1" "StatefulSet" .Release.Namespace (include "ottla.name" .) | toJson }}
{{- end }}

{{/* The kinds of security, which a rolling update cannot change. */}}
{{- define "ottla.security" -}}
certificates={{ not (empty .Values.security.certificatesSecret) }},users={{ not (empty .Values.security.passwordSecret) }}
{{- end }}
