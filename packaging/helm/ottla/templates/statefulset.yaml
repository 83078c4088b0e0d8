{{- include "ottla.check" . }}
{{- include "ottla.eachGroup" (list . "ottla.statefulSet") }}

{{- define "ottla.statefulSet" }}
{{- $scheme := include "ottla.scheme" . }}
{{- $readsNode := and (eq .Values.racks.from "nodeLabel") (not .Brokerless) }}
{{- $waitSeconds := (.Values.update).waitSeconds | default 600 | int }}
{{- $drainMs := get (include "ottla.givenSettings" . | fromJson) "ottla.shutdown.drain.ms" }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "ottla.group" . }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "ottla.labels" . | nindent 4 }}
  annotations:
    ottla.io/security: {{ include "ottla.security" . }}
    {{- with include "ottla.warnings" . | trim }}
    ottla.io/warnings: {{ quote . }}
    {{- end }}
spec:
  replicas: {{ if .Brokerless }}{{ int .Values.services.replicas }}{{ else }}{{ int .Values.replicas }}{{ end }}
  serviceName: {{ include "ottla.name" . }}-nodes
  updateStrategy:
    {{- if eq ((.Values.update).strategy | toString) "OnDelete" }}
    type: OnDelete
    rollingUpdate: null
    {{- else }}
    type: RollingUpdate
    rollingUpdate: {partition: 0}
    {{- end }}
  # No node of a new cluster is ready before all of them run.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  selector:
    matchLabels: {{- include "ottla.nodeLabels" . | nindent 6 }}
  template:
    metadata:
      labels: {{- merge (include "ottla.nodeLabels" . | fromYaml) .Values.podLabels | toYaml | nindent 8 }}
      {{- with .Values.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      {{- include "ottla.pod" . | nindent 6 }}
      serviceAccountName: {{ include "ottla.account" . }}
      # The wait of preStop, the drain time, 90 s for the node's stop, and 10 s to spare.
      terminationGracePeriodSeconds: {{ add $waitSeconds (div (add $drainMs 999) 1000) 100 }}
      {{- with .Values.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
      topologySpreadConstraints:
        {{- range $key, $otherwise := dict "kubernetes.io/hostname" .Values.spread.hosts "topology.kubernetes.io/zone" .Values.spread.zones }}
        - topologyKey: {{ $key }}
          maxSkew: 1
          whenUnsatisfiable: {{ $otherwise }}
          labelSelector:
            matchLabels: {{- include "ottla.nodeLabels" $ | nindent 14 }}
        {{- end }}
      {{- if or $readsNode .Values.initContainers }}
      initContainers:
        {{- with .Values.initContainers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        {{- if $readsNode }}
        - name: read-zone
          {{- include "ottla.container" . | nindent 10 }}
          command: [bash, /etc/ottla/config/read-zone.sh, /etc/ottla/account, /tmp/rack]
          env:
            - {name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
          resources: {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            - {name: config, mountPath: /etc/ottla/config, readOnly: true}
            - {name: account, mountPath: /etc/ottla/account, readOnly: true}
            - {name: tmp, mountPath: /tmp}
        {{- end }}
      {{- end }}
      containers:
        - name: ottla
          {{- include "ottla.container" . | nindent 10 }}
          command: [bash, /etc/ottla/config/start.sh]
          args: {{- include "ottla.args" . | nindent 12 }}
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: POD_INDEX, valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}}
            - {name: HOLD_FILE, value: /etc/ottla/hold/pods}
            - {name: HELD_FILE, value: /tmp/held}
            {{- if $readsNode }}
            - {name: RACK_FILE, value: /tmp/rack}
            {{- end }}
            {{- if include "ottla.hasClientConfig" . }}
            {{- $host := print "$(POD_NAME)." (include "ottla.domain" .) }}
            - {name: OTTLA_CLIENT_CONFIG, value: /tmp/ottla/profiles/admin.properties}
            - name: PROFILE_OPTIONS
              value: >-
                --bootstrap={{ $host }}:{{ .Values.ports.kafka }} --url={{ $scheme }}://{{ $host }}:{{ .Values.ports.http }}
                {{ include "ottla.credentials" . | fromJsonArray | join " " }}
            {{- end }}
            {{- include "ottla.env" . | nindent 12 }}
          ports:
            {{- range $port, $number := .Values.ports }}
            {{- if or (ne $port "external") (ne $.Values.external.type "none") }}
            - {name: {{ $port }}, containerPort: {{ $number }}}
            {{- end }}
            {{- end }}
          # A node is live also while it waits for the others or recovers its logs.
          startupProbe:
            exec: {command: [bash, /etc/ottla/config/live.sh, "{{ $scheme }}://127.0.0.1:{{ .Values.ports.http }}/health/live"]}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 150
            terminationGracePeriodSeconds: 15
          livenessProbe:
            exec: {command: [bash, /etc/ottla/config/live.sh, "{{ $scheme }}://127.0.0.1:{{ .Values.ports.http }}/health/live"]}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
            terminationGracePeriodSeconds: 15
          readinessProbe:
            httpGet: {path: /health/ready, port: http, scheme: {{ upper $scheme }}}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          lifecycle:
            preStop:
              exec:
                command: [bash, /etc/ottla/config/pre-stop.sh, "{{ $scheme }}://127.0.0.1:{{ .Values.ports.http }}/health/stoppable", "{{ $waitSeconds }}", /tmp/stop-now]
          resources: {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts: {{- include "ottla.mounts" . | nindent 12 }}
            - {name: hold, mountPath: /etc/ottla/hold, readOnly: true}
      volumes:
        - name: config
          configMap:
            name: {{ include "ottla.configMap" . }}
        - name: hold
          configMap:
            name: {{ include "ottla.name" . }}-hold
            optional: true
        {{- include "ottla.volumes" . | nindent 8 }}
        {{- if $readsNode }}
        # Only the init container gets the token.
        {{- include "ottla.accountVolume" . | nindent 8 }}
        {{- end }}
  {{- if .Brokerless }}
        - name: data
          emptyDir: {}
  {{- else }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.storage.size | quote }}
  {{- end }}
{{- end }}
