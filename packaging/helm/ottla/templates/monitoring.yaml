{{- $name := include "ottla.name" . }}
{{- $monitoring := .Values.monitoring }}
{{- $labels := merge (dict) $monitoring.labels (include "ottla.labels" . | fromYaml) }}
{{- /* Each release is a job of its own, because the rules count the controllers of a job. */}}
{{- $job := printf "%s/%s" .Release.Namespace $name }}
{{- if $monitoring.podMonitor -}}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- toYaml $labels | nindent 4 }}
spec:
  selector: {{- include "ottla.allNodes" . | nindent 4 }}
  podMetricsEndpoints:
    - port: http
      path: /metrics
      scheme: {{ include "ottla.scheme" . }}
      relabelings:
        - {action: replace, targetLabel: job, replacement: {{ quote $job }}}
        # A pod's address changes at each restart.
        - {action: replace, targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name]}
      {{- with include "ottla.caSecret" . }}
      tlsConfig:
        serverName: {{ include "ottla.service" $ }}
        ca:
          secret: {name: {{ quote . }}, key: ca.pem}
      {{- end }}
      {{- with $monitoring.loginSecret }}
      basicAuth:
        username: {name: {{ quote . }}, key: username}
        password: {name: {{ quote . }}, key: password}
      {{- end }}
{{- end }}
{{- if $monitoring.rules }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- toYaml $labels | nindent 4 }}
spec: {{- .Files.Get "files/alerts.yml" | replace "job=\"ottla\"" (printf "job=%q" $job) | nindent 2 }}
{{- end }}
