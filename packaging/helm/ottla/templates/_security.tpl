{{/* What the values under security mean. A template that answers yes or no renders "true" or nothing. */}}

{{/* The Secret with the cluster key. Empty if the cluster is open, or has Secrets for certificates and a password. */}}
{{- define "ottla.keySecret" -}}
{{- $security := .Values.security }}
{{- if not (or $security.insecure $security.certificatesSecret $security.passwordSecret) }}
  {{- $security.keySecret | default (print (include "ottla.name" .) "-key") }}
{{- end }}
{{- end }}

{{/* The Secret with ca.pem. Empty without TLS. */}}
{{- define "ottla.caSecret" -}}
{{ include "ottla.keySecret" . | default .Values.security.certificatesSecret }}
{{- end }}

{{- define "ottla.hasLogins" -}}
{{ if or (include "ottla.keySecret" .) .Values.security.passwordSecret }}true{{ end }}
{{- end }}

{{/* The kind of security, which a rolling update cannot change. */}}
{{- define "ottla.security" -}}
{{- with include "ottla.keySecret" . -}}
key={{ . }}
{{- else -}}
certificates={{ not (empty .Values.security.certificatesSecret) }},users={{ not (empty .Values.security.passwordSecret) }}
{{- end }}
{{- end }}

{{/* Why a cluster that runs with another kind of security is not updated. */}}
{{- define "ottla.securityChange" -}}
a rolling update cannot change security. To keep an open cluster open, set security.insecure=true. To keep a secured one, name its Secrets as before. Otherwise see "Secure a running cluster" in docs/kubernetes.md
{{- end }}

{{/* The options by which a command in a pod logs in as the administrator, as a JSON array. */}}
{{- define "ottla.credentials" -}}
{{- $options := list }}
{{- if include "ottla.keySecret" . }}
  {{- $options = list "--cluster-key=/etc/ottla/key/cluster.key" "--tls-ca=/etc/ottla/key/ca.pem" }}
{{- end }}
{{- if .Values.security.certificatesSecret }}
  {{- $options = list "--tls-ca=/etc/ottla/certificates/ca.pem" }}
{{- end }}
{{- if .Values.security.passwordSecret }}
  {{- $options = concat $options (list (print "--login=" .Values.security.admin) "--login-password-file=/etc/ottla/admin/password") }}
{{- end }}
{{- toJson $options }}
{{- end }}

{{/* Whether the nodes' pods get a client config with those options. One that the user's env names holds. */}}
{{- define "ottla.hasClientConfig" -}}
{{- $names := list }}
{{- range .Values.env }}
  {{- $names = append $names .name }}
{{- end }}
{{- if and (include "ottla.keySecret" .) (not (has "OTTLA_CLIENT_CONFIG" $names)) (not (has "OTTLA_PROFILE" $names)) }}true{{ end }}
{{- end }}

{{- define "ottla.securityMounts" -}}
{{- if include "ottla.keySecret" . }}
- {name: key, mountPath: /etc/ottla/key, readOnly: true}
{{- end }}
{{- if .Values.security.certificatesSecret }}
- {name: certificates, mountPath: /etc/ottla/certificates, readOnly: true}
{{- end }}
{{- if .Values.security.passwordSecret }}
- {name: admin, mountPath: /etc/ottla/admin, readOnly: true}
{{- end }}
{{- end }}

{{/* Their volumes: (list $ KEY...), with the keys that the pod needs of security.certificatesSecret. */}}
{{- define "ottla.securityVolumes" -}}
{{- $root := first . }}
{{- $keys := rest . }}
{{- with include "ottla.keySecret" $root }}
{{ include "ottla.secretVolume" (list "key" . "cluster.key" "ca.pem") }}
{{- end }}
{{- with $root.Values.security.certificatesSecret }}
{{ include "ottla.secretVolume" (concat (list "certificates" .) $keys) }}
{{- end }}
{{- with $root.Values.security.passwordSecret }}
{{ include "ottla.secretVolume" (list "admin" . "password") }}
{{- end }}
{{- end }}
