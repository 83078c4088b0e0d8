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
{{- include "ottla.eachGroup" (list . "ottla.checkSettings") }}
{{- include "ottla.eachGroup" (list . "ottla.checkMemory") }}
{{- include "ottla.checkExternal" . }}
{{- include "ottla.checkMonitoring" . }}
{{- include "ottla.checkUpgrade" . }}
{{- include "ottla.checkClaims" . }}
{{- include "ottla.checkStrategy" . }}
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
{{- else if not (or .Values.security.passwordSecret $external.acceptUnauthenticated) }}
  {{- fail "outside access without a login lets everybody read and delete all data: set security.passwordSecret, or external.acceptUnauthenticated" }}
{{- end }}
{{- if and $external.sourceRanges (ne $external.type "LoadBalancer") }}
  {{- fail "external.sourceRanges has no effect unless external.type is LoadBalancer" }}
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

{{/* 0.2.0 left rollingUpdate to Kubernetes' defaults. Helm cannot remove a field that it never set, and OnDelete forbids this one. */}}
{{- define "ottla.checkStrategy" -}}
{{- $running := include "ottla.running" . | fromJson }}
{{- $released := dig "metadata" "labels" "helm.sh/chart" "" $running | hasPrefix "ottla-0.2." }}
{{- if and $released (dig "spec" "updateStrategy" "rollingUpdate" nil $running) (eq ((.Values.update).strategy | toString) "OnDelete") }}
  {{- fail (printf "to upgrade from 0.2.0 with OnDelete, first run `kubectl -n %s delete statefulset %s --cascade=orphan`; the pods keep running" .Release.Namespace (include "ottla.name" .)) }}
{{- end }}
{{- end }}

{{/* Unsafe values that the chart still takes because 0.2.0 did, one a line, for one group. */}}
{{- define "ottla.warnings" -}}
{{- $external := .Values.external }}
{{- if not (or .Brokerless (eq $external.type "none") .Values.security.certificatesSecret $external.acceptUnencrypted) }}
WARNING: records and logins of outside clients are not encrypted. Set security.certificatesSecret, or external.acceptUnencrypted.
{{- end }}
{{- with include "ottla.workersDoNotFit" . }}
WARNING: {{ . }}.
{{- end }}
{{- end }}
