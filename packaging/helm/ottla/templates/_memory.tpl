{{/* A quantity of Kubernetes, or a size of the JVM, in MiB. 0 for a rare notation. */}}
{{- define "ottla.mebibytes" -}}
{{- $text := toJson . | trimAll "\"" }}
{{- $number := regexFind "^[0-9.]+" $text }}
{{- $units := dict "" 1 "k" 1000 "Ki" 1024 "M" 1000000 "Mi" 1048576 "m" 1048576 "G" 1000000000 "Gi" 1073741824 "g" 1073741824
  "T" 1000000000000 "Ti" 1099511627776 }}
{{- divf (mulf $number (get $units (trimPrefix $number $text) | default 0)) 1048576 | int }}
{{- end }}

{{- define "ottla.limit" -}}
{{- ((.Values.resources).limits).memory | default 0 | include "ottla.mebibytes" }}
{{- end }}

{{/* The limit in MiB that a node with a given heap needs. As in the launcher, the JVM itself takes 192 MiB and an eighth. */}}
{{- define "ottla.nodeNeeds" -}}
{{- div (mul (add (div (mul (include "ottla.mebibytes" .) 3) 2) 192) 8) 7 }}
{{- end }}

{{/* The number of Connect workers to leave room for. Empty where the values do not tell. */}}
{{- define "ottla.workers" -}}
{{- $given := include "ottla.givenSettings" . | fromJson }}
{{- $roles := get $given "ottla.roles" | default "connect" | nospace | splitList "," }}
{{- if not (has "connect" $roles) }}0
{{- else if not (kindIs "invalid" .Values.connectWorkers) }}{{ int .Values.connectWorkers }}
{{- else if or .Brokerless (keys $given | join " " | regexMatch "ottla\\.connect\\.|plugin\\.path") (toJson .Values.volumeMounts | contains "/var/lib/ottla/plugins") }}1
{{- end }}
{{- end }}

{{/* Says why the workers do not fit, if they do not. The numbers are the launcher's. */}}
{{- define "ottla.workersDoNotFit" -}}
{{- $limit := include "ottla.limit" . | int }}
{{- $count := include "ottla.workers" . | int }}
{{- $heap := get (include "ottla.givenSettings" . | fromJson) "ottla.connect.heap" | default "512m" | lower }}
{{- $workers := mul $count (add (include "ottla.mebibytes" $heap) 128) }}
{{- $node := max 384 (min $workers 1024) }}
{{- with .Values.heap }}
  {{- $node = include "ottla.nodeNeeds" . }}
{{- end }}
{{- if and $limit $count (lt $limit (add $node $workers)) }}
  {{- printf "Connect's workers (%d with a heap of %s) and the node need a %sresources.limits.memory of %dMi or more, or Kubernetes may kill the node" $count $heap (ternary "services." "" (not (empty .Brokerless))) (add $node $workers) }}
{{- end }}
{{- end }}

{{- define "ottla.checkMemory" -}}
{{- $limit := include "ottla.limit" . | int }}
{{- $of := ternary "services." "" (not (empty .Brokerless)) }}
{{- if and $limit (lt $limit 384) }}
  {{- fail (printf "%sresources.limits.memory is below 384Mi, the least that a node needs" $of) }}
{{- end }}
{{- if .Values.heap }}
  {{- $needed := include "ottla.nodeNeeds" .Values.heap | int }}
  {{- if and $limit (lt $limit $needed) }}
    {{- fail (printf "heap %s needs a %sresources.limits.memory of %dMi or more" .Values.heap $of $needed) }}
  {{- end }}
  {{- range .Values.env }}
    {{- if eq (toString .name) "OTTLA_HEAP_OPTS" }}
      {{- fail "heap and OTTLA_HEAP_OPTS in env both set the heap: remove one" }}
    {{- end }}
  {{- end }}
{{- end }}
{{- /* Brokers that leave connectWorkers unset get a warning instead. */}}
{{- with and (or .Brokerless .Values.connectWorkers) (include "ottla.workersDoNotFit" .) }}
  {{- fail . }}
{{- end }}
{{- end }}
