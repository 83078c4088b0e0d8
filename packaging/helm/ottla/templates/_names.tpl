{{/* The longest suffix, and the hash in a StatefulSet's revision label, must fit into 63 characters. */}}
{{- define "ottla.name" -}}
{{- ternary .Release.Name (printf "%s-ottla" .Release.Name) (contains "ottla" .Release.Name) | trunc 48 | trimSuffix "-" -}}
{{- end }}

{{/* The domain of the pods' names. */}}
{{- define "ottla.domain" -}}
{{ include "ottla.name" . }}-nodes.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{- define "ottla.service" -}}
{{ include "ottla.name" . }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{/* All names of a group's service, with commas. */}}
{{- define "ottla.groupHosts" -}}
{{- $name := include "ottla.group" . }}
{{- $inNamespace := printf "%s.%s" $name .Release.Namespace }}
{{- list $name $inNamespace (print $inNamespace ".svc") (print $inNamespace ".svc." .Values.clusterDomain) | join "," }}
{{- end }}

{{/* The first three pods at a port: (list $ PORT). Further pods do not change the list, so adding one restarts nobody. */}}
{{- define "ottla.firstPods" -}}
{{- $root := first . -}}
{{- $port := last . | int -}}
{{- range $id := until (min $root.Values.replicas 3 | int) -}}
{{ if $id }},{{ end }}{{ include "ottla.name" $root }}-{{ $id }}.{{ include "ottla.domain" $root }}:{{ $port }}
{{- end -}}
{{- end }}

{{- define "ottla.releaseLabels" -}}
app.kubernetes.io/name: ottla
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{/* The labels of one group's pods. A StatefulSet's selector cannot change. */}}
{{- define "ottla.nodeLabels" -}}
{{ include "ottla.releaseLabels" . }}
app.kubernetes.io/component: {{ if .Brokerless }}services{{ else }}node{{ end }}
{{- end }}

{{/* Selects the nodes with and without a broker, but no hook. */}}
{{- define "ottla.allNodes" -}}
matchLabels: {{- include "ottla.releaseLabels" . | nindent 2 }}
matchExpressions:
  - {key: app.kubernetes.io/component, operator: In, values: [node, services]}
{{- end }}

{{- define "ottla.account" -}}
{{ (.Values.serviceAccount).name | default (include "ottla.name" .) }}
{{- end }}

{{- define "ottla.labels" -}}
{{ include "ottla.releaseLabels" . }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version | replace "+" "_" }}
{{- end }}
