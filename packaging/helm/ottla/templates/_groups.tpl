{{/*
The brokers are one group of pods, and the nodes without a broker another. A template renders a group from its context:
the chart's own for the brokers, and for the others one with .Brokerless, in which the values under services apply.

`helm upgrade --reuse-values` keeps the defaults of the earlier chart. So a value that an earlier chart lacks may be absent.
*/}}

{{/* Joins what a template renders for each group: (list $ TEMPLATE). */}}
{{- define "ottla.eachGroup" -}}
{{- $root := first . }}
{{- include (last .) $root }}
{{- $services := $root.Values.services | default dict }}
{{- if $services.replicas }}
  {{- $settings := dict }}
  {{- $own := dict }}
  {{- include "ottla.flatten" (list $settings "" $root.Values.settings) }}
  {{- include "ottla.flatten" (list $own "" $services.settings) }}
  {{- $_ := set $own "ottla.roles" ($services.roles | default (list "connect" "http" "mirror" "registry") | join ",") }}
  {{- $values := toJson $root.Values | fromJson }}
  {{- $_ := set $values "settings" (mergeOverwrite $settings $own) }}
  {{- range $name, $value := pick $services "resources" "heap" "connectWorkers" }}
    {{- if or $value (eq (toString $value) "0") }}
      {{- $_ := set $values $name $value }}
    {{- end }}
  {{- end }}
  {{- include (last .) (dict "Brokerless" true "Values" $values "Release" $root.Release "Chart" $root.Chart "Files" $root.Files) }}
{{- end }}
{{- end }}

{{/* The name of a group's StatefulSet and service. It must leave room for the hash in the revision label. */}}
{{- define "ottla.group" -}}
{{ if .Brokerless }}{{ include "ottla.name" . | trunc 43 | trimSuffix "-" }}-services{{ else }}{{ include "ottla.name" . }}{{ end }}
{{- end }}

{{/* What a group's pods find in /etc/ottla/config. */}}
{{- define "ottla.files" -}}
server.properties: |
  {{- include "ottla.properties" . | trimPrefix "\n" | nindent 2 }}
{{ (.Files.Glob "files/*.sh").AsConfig }}
{{- end }}

{{/* Other files get another ConfigMap, so a pod reads only those of its own revision. */}}
{{- define "ottla.configMap" -}}
{{ include "ottla.group" . }}-{{ include "ottla.files" . | sha256sum | trunc 10 }}
{{- end }}
