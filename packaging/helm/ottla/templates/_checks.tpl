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
{{- if and (.Values.serviceAccount).name (.Values.serviceAccount).annotations }}
  {{- fail "serviceAccount.annotations has no effect with serviceAccount.name: annotate that account yourself" }}
{{- end }}
{{- include "ottla.checkUpgrade" . }}
{{- include "ottla.checkReady" . }}
{{- include "ottla.checkSecurity" . }}
{{- include "ottla.eachGroup" (list . "ottla.checkSettings") }}
{{- include "ottla.eachGroup" (list . "ottla.checkMemory") }}
{{- include "ottla.checkExternal" . }}
{{- include "ottla.checkMonitoring" . }}
{{- include "ottla.checkClaims" . }}
{{- end }}

{{- define "ottla.checkSecurity" -}}
{{- $security := .Values.security }}
{{- range $name := list "insecure" "certificatesSecret" "passwordSecret" }}
  {{- if and $security.keySecret (get $security $name) }}
    {{- fail (printf "security.keySecret gives all ports TLS and logins: remove it, or security.%s" $name) }}
  {{- end }}
{{- end }}
{{- if and (ne (empty $security.certificatesSecret) (empty $security.passwordSecret)) (not $security.insecure) }}
  {{- fail "only one of security.certificatesSecret and security.passwordSecret leaves a port open: set both or neither, or set security.insecure=true" }}
{{- end }}
{{- if and (include "ottla.keySecret" .) (ne $security.admin "admin") }}
  {{- fail "security.admin needs security.passwordSecret: the user of a cluster key is admin" }}
{{- end }}
{{- end }}

{{- define "ottla.checkSettings" -}}
{{- $given := include "ottla.givenSettings" . | fromJson }}
{{- $owned := list "node.id" "broker.id" "broker.rack" "advertised.listeners" "log.dir" "log.dirs" "metadata.log.dir"
  "ottla.advertised.host" "ottla.akka.listener" "ottla.http.listener" "ottla.cluster.join" "ottla.cluster.bootstrap-expect"
  "ottla.cluster.certificates" "ottla.cluster.key.file" }}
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
  {{- if not (or $.Brokerless (has "broker" (nospace . | splitList ","))) }}
    {{- fail "ottla.roles lacks broker, but these nodes store the data: set services.replicas for nodes without a broker" }}
  {{- end }}
{{- end }}
{{- end }}

{{- define "ottla.checkExternal" -}}
{{- $external := .Values.external }}
{{- if eq $external.type "none" }}
  {{- if or $external.host $external.tlsSecret $external.annotations }}
    {{- fail "external has a host, a tlsSecret or annotations, but external.type is none: choose NodePort or LoadBalancer" }}
  {{- end }}
{{- else if not (or (include "ottla.hasLogins" .) $external.acceptUnauthenticated) }}
  {{- fail "outside access without a login lets everybody read and delete all data: remove security.insecure, or set external.acceptUnauthenticated" }}
{{- end }}
{{- if and $external.sourceRanges (ne $external.type "LoadBalancer") }}
  {{- fail "external.sourceRanges has no effect unless external.type is LoadBalancer" }}
{{- end }}
{{- if and $external.tlsSecret (not (include "ottla.caSecret" .)) }}
  {{- fail "external.tlsSecret needs TLS: remove security.insecure, or set security.certificatesSecret" }}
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
{{- if and $monitoring.podMonitor (include "ottla.hasLogins" .) (not $monitoring.loginSecret) }}
  {{- fail "/metrics needs a login: set monitoring.loginSecret, or security.insecure=true for an open cluster" }}
{{- end }}
{{- end }}

{{/* Nodes with different kinds of security cannot talk to each other. */}}
{{- define "ottla.checkUpgrade" -}}
{{- $wanted := include "ottla.security" . }}
{{- $running := include "ottla.running" . | fromJson | dig "metadata" "annotations" "ottla.io/security" $wanted }}
{{- if ne $running $wanted }}
  {{- fail (printf "the cluster runs with %s and the values give %s, but %s" $running $wanted (include "ottla.securityChange" .)) }}
{{- end }}
{{- /* Pods keep running when their StatefulSet is replaced, as for larger volumes. */}}
{{- with and (include "ottla.keySecret" .) (lookup "v1" "Pod" .Release.Namespace (print (include "ottla.name" .) "-0")) }}
  {{- if not (contains "/etc/ottla/key" (toJson .spec.containers)) }}
    {{- fail (printf "the pod %s runs without a cluster key, and %s" .metadata.name (include "ottla.securityChange" $)) }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Kubernetes restarts the pods from the highest number down, and waits for none with a lower one. A recovery holds pods, and may go on. */}}
{{- define "ottla.checkReady" -}}
{{- $name := include "ottla.name" . }}
{{- $update := .Values.update | default dict }}
{{- $held := lookup "v1" "ConfigMap" .Release.Namespace (print $name "-hold") | dig "data" "pods" "" }}
{{- if not (or $update.whileUnready (eq ($update.strategy | toString) "OnDelete") .Values.hold $held) }}
  {{- $down := "" }}
  {{- range include "ottla.running" . | fromJson | dig "spec" "replicas" 0 | int | until }}
    {{- $pod := printf "%s-%d" $name . }}
    {{- $ready := false }}
    {{- range lookup "v1" "Pod" $.Release.Namespace $pod | dig "status" "conditions" list }}
      {{- $ready = or $ready (and (eq .type "Ready") (eq .status "True")) }}
    {{- end }}
    {{- if not $ready }}
      {{- $down = $pod }}
    {{- else if $down }}
      {{- fail (printf "the pod %s is not ready, and an upgrade could stop %s beside it: wait for it, or set update.whileUnready=true" $down $pod) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Kubernetes refuses any change to the claims of a StatefulSet, but only after Helm has changed other objects. */}}
{{- define "ottla.checkClaims" -}}
{{- range include "ottla.running" . | fromJson | dig "spec" "volumeClaimTemplates" list }}
  {{- $size := .spec.resources.requests.storage }}
  {{- $has := include "ottla.mebibytes" $size | int }}
  {{- $wanted := include "ottla.mebibytes" $.Values.storage.size | int }}
  {{- if and $has $wanted (ne $has $wanted) }}
    {{- fail (printf "an upgrade cannot change storage.size from %s to %s: see \"Grow the volumes\" in docs/kubernetes.md" $size $.Values.storage.size) }}
  {{- end }}
  {{- $class := .spec.storageClassName | default "" }}
  {{- if ne $class ($.Values.storage.className | default "") }}
    {{- fail (printf "an upgrade cannot change storage.className, which is '%s'" $class) }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Unsafe values that only get a warning, one a line, for one group. */}}
{{- define "ottla.warnings" -}}
{{- $external := .Values.external }}
{{- if not (or .Brokerless (eq $external.type "none") (include "ottla.caSecret" .) $external.acceptUnencrypted) }}
WARNING: records and logins of outside clients are not encrypted. Set security.certificatesSecret, or external.acceptUnencrypted.
{{- end }}
{{- with include "ottla.workersDoNotFit" . }}
WARNING: {{ . }}.
{{- end }}
{{- end }}
