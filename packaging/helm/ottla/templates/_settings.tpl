{{/* Adds values to a dict as text: (list DICT PREFIX VALUES). `--set settings.a.b=1` nests them, a values file need not. */}}
{{- define "ottla.flatten" -}}
{{- $flat := index . 0 }}
{{- $prefix := index . 1 }}
{{- range $key, $value := index . 2 }}
  {{- $name := print $prefix $key }}
  {{- if kindIs "map" $value }}
    {{- include "ottla.flatten" (list $flat (print $name ".") $value) }}
  {{- else if hasKey $flat $name }}
    {{- fail (printf "settings has %s twice, as one name and nested; with --set, write settings.%s" $name (replace "." "\\." $name)) }}
  {{- else if kindIs "slice" $value }}
    {{- $_ := set $flat $name (join "," $value) }}
  {{- else if kindIs "string" $value }}
    {{- $_ := set $flat $name $value }}
  {{- else if and (kindIs "bool" $value) (has $name (list "ottla.balance.mode" "ottla.jmx.beans")) }}
    {{- /* YAML reads on and off as booleans. */}}
    {{- $_ := set $flat $name (ternary "on" "off" $value) }}
  {{- else if and (kindIs "float64" $value) (gt $value 9007199254740991.0) }}
    {{- fail (printf "settings has a number for %s that Helm would round; put it in quotes" $name) }}
  {{- else if not (kindIs "invalid" $value) }}
    {{- /* Helm reads numbers as floats, and would print 1e+06. */}}
    {{- $_ := set $flat $name (toJson $value) }}
  {{- end }}
{{- end }}
{{- end }}

{{/* The user's settings over the chart's defaults, as JSON. */}}
{{- define "ottla.givenSettings" -}}
{{- $given := dict }}
{{- include "ottla.flatten" (list $given "" .Values.settings) }}
{{- $factor := get $given "default.replication.factor" | default "3" }}
{{- $defaults := dict
  "default.replication.factor" $factor
  "min.insync.replicas" (ternary "2" "1" (ge (min $factor .Values.replicas) 3))
  "ottla.shutdown.drain.ms" "5000"
  "ottla.http.hosts" (include "ottla.groupHosts" .) }}
{{- if .Values.security.insecure }}
  {{- $_ := set $defaults "ottla.insecure.accepted" "true" }}
{{- end }}
{{- mergeOverwrite $defaults $given | toJson }}
{{- end }}

{{/* The settings that follow from other values, as JSON. */}}
{{- define "ottla.derivedSettings" -}}
{{- $security := .Values.security }}
{{- $protocol := print (ternary "" "SASL_" (empty (include "ottla.hasLogins" .))) (ternary "PLAINTEXT" "SSL" (empty (include "ottla.caSecret" .))) }}
{{- $listeners := list (printf "CLIENTS://0.0.0.0:%d" (int .Values.ports.kafka)) }}
{{- if ne .Values.external.type "none" }}
  {{- $listeners = append $listeners (printf "EXTERNAL://0.0.0.0:%d" (int .Values.ports.external)) }}
{{- end }}
{{- $all := dict
  "listeners" (join "," $listeners)
  "listener.security.protocol.map" (printf "CLIENTS:%s,EXTERNAL:%s" $protocol $protocol)
  "inter.broker.listener.name" "CLIENTS"
  "ottla.internal.port" (toString (int .Values.ports.internal)) }}
{{- if $security.passwordSecret }}
  {{- $_ := set $all "authorizer.class.name" "org.apache.kafka.metadata.authorizer.StandardAuthorizer" }}
{{- end }}
{{- if include "ottla.keySecret" . }}
  {{- $_ := set $all "ottla.cluster.key.file" "/etc/ottla/key/cluster.key" }}
{{- end }}
{{- if $security.certificatesSecret }}
  {{- $_ := set $all "ottla.cluster.certificates" "/etc/ottla/certificates" }}
  {{- $_ := set $all "listener.name.clients.ssl.keystore.location" "/etc/ottla/certificates/node.pem" }}
  {{- if and (ne .Values.external.type "none") (not .Values.external.tlsSecret) }}
    {{- $_ := set $all "listener.name.external.ssl.keystore.location" "/etc/ottla/certificates/node.pem" }}
  {{- end }}
{{- end }}
{{- with .Values.external.tlsSecret }}
  {{- $_ := set $all "listener.name.external.ssl.keystore.key" (printf "${dir:/etc/ottla/secrets/%s:tls.key}" .) }}
  {{- $_ := set $all "listener.name.external.ssl.keystore.certificate.chain" (printf "${dir:/etc/ottla/secrets/%s:tls.crt}" .) }}
{{- end }}
{{- with (.Values.backup).url }}
  {{- $_ := set $all "ottla.backup.enable" "true" }}
  {{- $_ := set $all "remote.log.storage.system.enable" "true" }}
  {{- $_ := set $all "ottla.tier.url" . }}
{{- end }}
{{- with (.Values.backup).keySecret }}
  {{- $_ := set $all "ottla.backup.key" (printf "${dir:/etc/ottla/secrets/%s:key}" .) }}
{{- end }}
{{- range include "ottla.secrets" . | fromJsonArray }}
  {{- $_ := set $all "config.providers.dir.class" "org.apache.kafka.common.config.provider.DirectoryConfigProvider" }}
  {{- include "ottla.addTo" (list $all "config.providers.dir.param.allowed.paths" "," (print "/etc/ottla/secrets/" .)) }}
{{- end }}
{{- toJson $all }}
{{- end }}

{{/* Adds an element to a setting that is a list: (list SETTINGS NAME SEPARATOR ELEMENT). */}}
{{- define "ottla.addTo" -}}
{{- $elements := append (get (index . 0) (index . 1) | splitList (index . 2)) (index . 3) }}
{{- $_ := set (index . 0) (index . 1) ($elements | compact | uniq | join (index . 2)) }}
{{- end }}

{{/* server.properties. It is the same for all pods, and for any number of them from three on. */}}
{{- define "ottla.properties" -}}
{{- $all := mergeOverwrite (include "ottla.givenSettings" . | fromJson) (include "ottla.derivedSettings" . | fromJson) }}
{{- if include "ottla.hasLogins" . }}
  {{- include "ottla.addTo" (list $all "sasl.enabled.mechanisms" "," "SCRAM-SHA-512") }}
{{- end }}
{{- if include "ottla.keySecret" . }}
  {{- /* A node adds the names that it advertises, also the outside one. The PodMonitor calls every node by the brokers' service. */}}
  {{- range append (include "ottla.groupHosts" . | splitList ",") (include "ottla.service" .) }}
    {{- include "ottla.addTo" (list $all "ottla.ssl.hosts" "," .) }}
  {{- end }}
{{- end }}
{{- if .Values.security.passwordSecret }}
  {{- include "ottla.addTo" (list $all "super.users" ";" (print "User:" .Values.security.admin)) }}
{{- end }}
{{- if hasKey $all "config.providers.dir.class" }}
  {{- include "ottla.addTo" (list $all "config.providers" "," "dir") }}
{{- end }}
{{- range $name, $value := $all }}
{{ $name }}={{ $value | replace "\\" "\\\\" | replace "\n" "\\n" }}
{{- end }}
{{- end }}

{{/* http or https. */}}
{{- define "ottla.scheme" -}}
{{- $given := include "ottla.givenSettings" . | fromJson }}
{{- $shared := and (include "ottla.caSecret" .) (ne (get $given "ottla.http.ssl.listener") "none") }}
{{- if or $shared (get $given "ottla.http.ssl.keystore.location") }}https{{ else }}http{{ end }}
{{- end }}
