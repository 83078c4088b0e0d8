{{- include "ottla.eachGroup" (list . "ottla.budget") }}

{{- define "ottla.budget" }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "ottla.group" . }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "ottla.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "ottla.nodeLabels" . | nindent 6 }}
{{- end }}
