{{/* What a node starts with. The hook that checks an upgrade starts with the same. */}}

{{- define "ottla.args" -}}
- start
- --config=/etc/ottla/config/server.properties
- --data=/var/lib/ottla
- --advertise=$(POD_NAME).{{ include "ottla.domain" . }}
- --http=0.0.0.0:{{ int .Values.ports.http }}
- --akka=0.0.0.0:{{ int .Values.ports.cluster }}
- --join={{ include "ottla.firstPods" (list . .Values.ports.cluster) }}
{{- if eq .Values.racks.from "podLabel" }}
- --rack=$(ZONE)
{{- end }}
{{- if and .Values.security.passwordSecret (not .Brokerless) }}
- --first-user={{ .Values.security.admin }}
- --first-user-password-file=/etc/ottla/admin/password
{{- end }}
{{- end }}

{{/* The environment after POD_NAME and POD_INDEX. */}}
{{- define "ottla.env" -}}
{{- $external := .Values.external -}}
- {name: FIRST_NODE_ID, value: "{{ if .Brokerless }}1000{{ else }}0{{ end }}"}
{{- if eq .Values.racks.from "podLabel" }}
- {name: ZONE, valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}}
{{- end }}
{{- if and (ne $external.type "none") (not .Brokerless) }}
{{- if eq $external.type "NodePort" }}
- {name: NODE_IP, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
- {name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
- {name: FIRST_NODE_PORT, value: "{{ $external.firstNodePort }}"}
{{- else }}
- {name: EXTERNAL_PORT, value: "{{ .Values.ports.external }}"}
{{- end }}
- name: EXTERNAL_HOST
  value: {{ $external.host | default "{nodeIP}" | replace "{id}" "$(POD_INDEX)" | replace "{nodeIP}" "$(NODE_IP)" | replace "{nodeName}" "$(NODE_NAME)" | quote }}
- {name: CLIENTS_ADDRESS, value: "$(POD_NAME).{{ include "ottla.domain" . }}:{{ .Values.ports.kafka }}"}
{{- end }}
{{- with .Values.heap }}
- {name: OTTLA_HEAP_OPTS, value: "-Xms64m -Xmx{{ . }} -XX:MaxDirectMemorySize={{ div (include "ottla.mebibytes" .) 2 }}m"}
{{- end }}
{{- with include "ottla.workers" . }}
- {name: OTTLA_CONNECT_WORKERS, value: "{{ . }}"}
{{- end }}
{{- with .Values.env }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- define "ottla.mounts" -}}
- {name: data, mountPath: /var/lib/ottla}
- {name: config, mountPath: /etc/ottla/config, readOnly: true}
- {name: tmp, mountPath: /tmp}
{{- include "ottla.securityMounts" . }}
{{- range $number, $secret := include "ottla.secrets" . | fromJsonArray }}
- {name: secret-{{ $number }}, mountPath: /etc/ottla/secrets/{{ $secret }}, readOnly: true}
{{- end }}
{{- with .Values.volumeMounts }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{/* The volumes besides data and config. */}}
{{- define "ottla.volumes" -}}
- name: tmp
  emptyDir: {}
{{- include "ottla.securityVolumes" (list . "ca.pem" "node.pem") }}
{{- range $number, $secret := include "ottla.secrets" . | fromJsonArray }}
{{ include "ottla.secretVolume" (list (printf "secret-%d" $number) $secret) }}
{{- end }}
{{- with .Values.volumes }}
{{ toYaml . }}
{{- end }}
{{- end }}
