{{- $name := include "ottla.name" . -}}
# Gives each pod its name. Nodes must find each other before they are ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-nodes
  namespace: {{ .Release.Namespace }}
  labels: {{- include "ottla.labels" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "ottla.releaseLabels" . | nindent 4 }}
  ports:
    {{- range $port, $number := omit .Values.ports "external" }}
    - {name: {{ $port }}, port: {{ $number }}, targetPort: {{ $port }}}
    {{- end }}
{{- include "ottla.eachGroup" (list . "ottla.groupService") }}

{{- define "ottla.groupService" }}
---
# For bootstrap.servers and HTTP. It leads to ready pods only.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "ottla.group" . }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "ottla.labels" . | nindent 4 }}
spec:
  selector: {{- include "ottla.nodeLabels" . | nindent 4 }}
  ports:
    {{- if not .Brokerless }}
    - {name: kafka, port: {{ .Values.ports.kafka }}, targetPort: kafka}
    {{- end }}
    - {name: http, port: {{ .Values.ports.http }}, targetPort: http}
{{- end }}
