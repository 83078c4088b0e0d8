{{- define "ottla.currentConfigMap" }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "ottla.configMap" . }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "ottla.labels" . | nindent 4 }}
  annotations:
    argocd.argoproj.io/sync-options: PruneLast=true
data: {{- include "ottla.files" . | nindent 2 }}
{{- end }}
{{- define "ottla.configMapWord" }}{{ include "ottla.configMap" . }} {{ end }}

{{- include "ottla.eachGroup" (list . "ottla.currentConfigMap") }}

{{- /* Helm deletes what it no longer renders, but pods that are not updated yet need their files to restart. */}}
{{- $rendered := include "ottla.eachGroup" (list . "ottla.configMapWord") | splitList " " }}
{{- $owners := list (include "ottla.name" .) (include "ottla.group" (dict "Brokerless" true "Release" .Release)) }}
{{- $mounted := list }}
{{- if .Release.IsUpgrade }}
  {{- range (lookup "v1" "Pod" .Release.Namespace "").items }}
    {{- if has (regexReplaceAll "-[0-9]+$" .metadata.name "") $owners }}
      {{- range .spec.volumes }}
        {{- if and (eq .name "config") .configMap }}
          {{- $mounted = append $mounted .configMap.name }}
        {{- end }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}
{{- range $name := uniq $mounted }}
{{- with and (not (has $name $rendered)) (lookup "v1" "ConfigMap" $.Release.Namespace $name) }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "ottla.labels" $ | nindent 4 }}
data: {{- toYaml .data | nindent 2 }}
{{- end }}
{{- end }}
