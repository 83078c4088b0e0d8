{{- if .Values.networkPolicy.enabled -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "ottla.name" . }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "ottla.labels" . | nindent 4 }}
spec:
  podSelector: {{- include "ottla.allNodes" . | nindent 4 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector: {{- include "ottla.allNodes" . | nindent 12 }}
    - ports:
        - port: {{ .Values.ports.kafka }}
        - port: {{ .Values.ports.http }}
      {{- with .Values.networkPolicy.clients }}
      from:
        # The hooks that check before scaling down, and that apply files.
        - podSelector:
            matchLabels: {{- include "ottla.releaseLabels" $ | nindent 14 }}
        {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- if ne .Values.external.type "none" }}
    - ports:
        - port: {{ .Values.ports.external }}
    {{- end }}
{{- end }}
