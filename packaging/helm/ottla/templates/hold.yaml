{{- /* Its name is fixed, so a change restarts no pod. */}}
{{- range .Values.hold }}
  {{- if not (hasPrefix (print (include "ottla.name" $) "-") .) }}
    {{- fail (printf "hold has %s, which is no pod of this release: name pods such as %s-0" . (include "ottla.name" $)) }}
  {{- end }}
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "ottla.name" . }}-hold
  namespace: {{ .Release.Namespace }}
  labels: {{- include "ottla.labels" . | nindent 4 }}
data:
  pods: {{ .Values.hold | default list | join "\n" | quote }}
