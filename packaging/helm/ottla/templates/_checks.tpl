{{/* Refuses values that contradict each other. values.schema.json checks each value alone. */}}
{{- define "ottla.check" -}}
{{- if not .Values.image.repository }}
  {{- fail "image.repository is required, because no image is published: build packaging/Dockerfile and push it" }}
{{- end }}
{{- if ne (len (values .Values.ports)) (len (values .Values.ports | toStrings | uniq)) }}
  {{- fail "ports has a number twice: give each port its own" }}
{{- end }}
{{- if and .Values.networkPolicy.clients (not .Values.networkPolicy.enabled) }}
  {{- fail "networkPolicy.clients has no effect without networkPolicy.enabled" }}
{{- end }}
{{- range $label, $_ := include "ottla.nodeLabels" . | fromYaml }}
  {{- if hasKey $.Values.podLabels $label }}
    {{- fail (printf "podLabels has %s, by which the chart selects its pods" $label) }}
  {{- end }}
{{- end }}
{{- include "ottla.checkSettings" . }}
{{- include "ottla.checkMemory" . }}
{{- include "ottla.checkExternal" . }}
{{- include "ottla.checkMonitoring" . }}
{{- include "ottla.checkUpgrade" . }}
{{- end }}

{{- define "ottla.checkSettings" -}}
{{- $given := include "ottla.givenSettings" . | fromJson }}
{{- $owned := list "node.id" "broker.id" "broker.rack" "advertised.listeners" "log.dir" "log.dirs" "metadata.log.dir"
  "ottla.advertised.host" "ottla.akka.listener" "ottla.http.listener" "ottla.cluster.join" "ottla.cluster.bootstrap-expect"
  "ottla.cluster.certificates" }}
{{- range concat $owned (include "ottla.derivedSettings" . | fromJson | keys) }}
  {{- if hasKey $given . }}
    {{- fail (printf "settings has %s, which the chart sets from its other values: remove it" .) }}
  {{- end }}
{{- end }}
{{- range $name, $copies := dict "replicas" .Values.replicas "default.replication.factor" (get $given "default.replication.factor") }}
  {{- if gt (get $given "min.insync.replicas" | int) (int $copies) }}
    {{- fail (printf "min.insync.replicas is above %s, which is %v: records would have fewer copies than it promises" $name $copies) }}
  {{- end }}
{{- end }}
{{- with get $given "ottla.roles" }}
  {{- if not (has "broker" (nospace . | splitList ",")) }}
    {{- fail "ottla.roles lacks broker, but the chart's nodes store the data" }}
  {{- end }}
{{- end }}
{{- end }}

{{/* A quantity of Kubernetes, or a size of the JVM, in MiB. 0 for a rare notation. */}}
{{- define "ottla.mebibytes" -}}
{{- $text := toJson . | trimAll "\"" }}
{{- $number := regexFind "^[0-9.]+" $text }}
{{- $units := dict "" 1 "Ki" 1024 "M" 1000000 "Mi" 1048576 "m" 1048576 "G" 1000000000 "Gi" 1073741824 "g" 1073741824 }}
{{- divf (mulf $number (get $units (trimPrefix $number $text) | default 0)) 1048576 | int }}
{{- end }}

{{- define "ottla.checkMemory" -}}
{{- $limit := dig "limits" "memory" 0 (.Values.resources | default dict) | include "ottla.mebibytes" | int }}
{{- if and $limit (lt $limit 384) }}
  {{- fail "resources.limits.memory is below 384Mi, the least that a node needs" }}
{{- end }}
{{- if .Values.heap }}
  {{- /* As in the launcher: besides heap and direct memory, the JVM needs 192 MiB and an eighth of the limit. */}}
  {{- $needed := div (mul (add (div (mul (include "ottla.mebibytes" .Values.heap) 3) 2) 192) 8) 7 }}
  {{- if and $limit (lt $limit $needed) }}
    {{- fail (printf "heap %s needs a resources.limits.memory of %dMi or more" .Values.heap $needed) }}
  {{- end }}
  {{- range .Values.env }}
    {{- if eq (toString .name) "OTTLA_HEAP_OPTS" }}
      {{- fail "heap and OTTLA_HEAP_OPTS in env both set the heap: remove one" }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{- define "ottla.checkExternal" -}}
{{- $external := .Values.external }}
{{- if eq $external.type "none" }}
  {{- if or $external.host $external.tlsSecret $external.annotations }}
    {{- fail "external has a host, a tlsSecret or annotations, but external.type is none: choose NodePort or LoadBalancer" }}
  {{- end }}
{{- else if not (or .Values.security.passwordSecret $external.acceptUnauthenticated) }}
  {{- fail "outside access without a login lets everybody read and delete all data: set security.passwordSecret, or external.acceptUnauthenticated" }}
{{- end }}
{{- if and $external.tlsSecret (not .Values.security.certificatesSecret) }}
  {{- fail "external.tlsSecret needs security.certificatesSecret, which switches TLS on" }}
{{- end }}
{{- $known := ternary "\\{(id|nodeIP|nodeName)\\}" "\\{id\\}" (eq $external.type "NodePort") }}
{{- if regexReplaceAll $known $external.host "" | regexMatch "[^A-Za-z0-9.-]" }}
  {{- fail (printf "external.host is '%s': give a host without a port; it may have {id}, and with NodePort {nodeIP} or {nodeName}" $external.host) }}
{{- end }}
{{- if and (eq $external.type "LoadBalancer") (not (contains "{id}" $external.host)) }}
  {{- fail "with LoadBalancer each pod needs its own name: put {id} into external.host, as in kafka-{id}.example.com" }}
{{- end }}
{{- end }}

{{- define "ottla.checkMonitoring" -}}
{{- $monitoring := .Values.monitoring }}
{{- if and $monitoring.rules (not $monitoring.podMonitor) }}
  {{- fail "monitoring.rules needs monitoring.podMonitor, whose job the rules name" }}
{{- end }}
{{- if and $monitoring.podMonitor .Values.security.passwordSecret (not $monitoring.loginSecret) }}
  {{- fail "with security.passwordSecret, /metrics needs a login: set monitoring.loginSecret" }}
{{- end }}
{{- end }}

{{/* Nodes with and without certificates cannot talk to each other, and only a new cluster creates the first user. */}}
{{- define "ottla.checkUpgrade" -}}
{{- $wanted := include "ottla.security" . }}
{{- $running := include "ottla.running" . | fromJson | dig "metadata" "annotations" "ottla.io/security" $wanted }}
{{- if ne $running $wanted }}
  {{- fail (printf "a rolling update cannot change security from %s to %s: see \"Secure a running cluster\" in docs/kubernetes.md" $running $wanted) }}
{{- end }}
{{- end }}
