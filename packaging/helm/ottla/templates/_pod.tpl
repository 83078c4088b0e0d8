{{/* What the pods of the nodes and of the hooks share. It meets the "restricted" pod security standard. */}}
{{- define "ottla.pod" -}}
automountServiceAccountToken: false
enableServiceLinks: false
{{- /* Without OnRootMismatch, every start would walk through all log files. */}}
{{- $context := dict "runAsNonRoot" true "fsGroupChangePolicy" "OnRootMismatch" "seccompProfile" (dict "type" "RuntimeDefault") }}
{{- if not .Values.openShift }}
  {{- $context = merge $context (dict "runAsUser" 10001 "runAsGroup" 10001 "fsGroup" 10001) }}
{{- end }}
securityContext: {{- include "ottla.replaceFields" (list $context .Values.podSecurityContext) | nindent 2 }}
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
{{- $context := dict "allowPrivilegeEscalation" false "readOnlyRootFilesystem" true "capabilities" (dict "drop" (list "ALL")) }}
securityContext: {{- include "ottla.replaceFields" (list $context .Values.containerSecurityContext) | nindent 2 }}
{{- end }}

{{/* (list DEFAULTS GIVEN) as YAML. Unlike with merge, false and 0 replace a default too. */}}
{{- define "ottla.replaceFields" -}}
{{- $fields := first . }}
{{- range $name, $value := last . }}
  {{- $_ := set $fields $name $value }}
{{- end }}
{{- toYaml $fields }}
{{- end }}

{{- define "ottla.hookMetadata" -}}
labels: {{- include "ottla.releaseLabels" . | nindent 2 }}
{{- with (.Values.update).hookAnnotations }}
annotations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{/* A hook runs on the machines that the nodes may run on. */}}
{{- define "ottla.hookAffinity" -}}
{{- with (.Values.affinity).nodeAffinity -}}
affinity:
  nodeAffinity: {{- toYaml . | nindent 4 }}
{{- end }}
{{- end }}

{{/* What files/api.sh needs to call the API server. */}}
{{- define "ottla.accountVolume" -}}
- name: account
  projected:
    sources:
      - serviceAccountToken: {path: token, expirationSeconds: 600}
      - configMap: {name: kube-root-ca.crt, items: [{key: ca.crt, path: ca.crt}]}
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
{{ concat .Values.secrets (list .Values.external.tlsSecret (.Values.backup).keySecret) | compact | uniq | toJson }}
{{- end }}

{{/* The StatefulSet that runs now, as JSON. Empty at an installation, and where Helm renders without a cluster. */}}
{{- define "ottla.running" -}}
{{ lookup "apps/v1" "StatefulSet" .Release.Namespace (include "ottla.name" .) | toJson }}
{{- end }}
