{{- include "ottla.check" . }}
{{- $name := include "ottla.name" . }}
{{- $security := .Values.security }}
{{- $external := .Values.external }}
{{- $scheme := include "ottla.scheme" . }}
{{- $secrets := include "ottla.secrets" . | fromJsonArray }}
{{- $readsNode := eq .Values.racks.from "nodeLabel" }}
{{- $host := printf "$(POD_NAME).%s" (include "ottla.domain" .) }}
{{- $drainMs := get (include "ottla.givenSettings" . | fromJson) "ottla.shutdown.drain.ms" -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "ottla.labels" . | nindent 4 }}
  annotations:
    ottla.io/security: {{ include "ottla.security" . }}
spec:
  replicas: {{ .Values.replicas | int }}
  serviceName: {{ $name }}-nodes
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
      annotations:
        # Changed settings restart the pods.
        checksum/settings: {{ include "ottla.properties" . | sha256sum }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      {{- include "ottla.pod" . | nindent 6 }}
      serviceAccountName: {{ $name }}
      # 20 s for preStop, the drain time, 90 s for the node's stop, and 5 s to spare.
      terminationGracePeriodSeconds: {{ add 115 (div (add $drainMs 999) 1000) }}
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
      {{- if $readsNode }}
      initContainers:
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
      containers:
        - name: ottla
          {{- include "ottla.container" . | nindent 10 }}
          command: [bash, /etc/ottla/config/start.sh]
          args:
            - start
            - --config=/etc/ottla/config/server.properties
            - --data=/var/lib/ottla
            - --node-id=$(POD_INDEX)
            - --advertise={{ $host }}
            - --http=0.0.0.0:{{ .Values.ports.http }}
            - --akka=0.0.0.0:{{ .Values.ports.cluster }}
            - --join={{ include "ottla.firstPods" (list . .Values.ports.cluster) }}
            {{- if eq .Values.racks.from "podLabel" }}
            - --rack=$(ZONE)
            {{- end }}
            {{- if $security.passwordSecret }}
            - --first-user={{ $security.admin }}
            - --first-user-password-file=/etc/ottla/admin/password
            {{- end }}
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: POD_INDEX, valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}}
            {{- if eq .Values.racks.from "podLabel" }}
            - {name: ZONE, valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}}
            {{- else if $readsNode }}
            - {name: RACK_FILE, value: /tmp/rack}
            {{- end }}
            {{- if eq $external.type "NodePort" }}
            - {name: NODE_IP, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
            - {name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
            - {name: FIRST_NODE_PORT, value: "{{ $external.firstNodePort }}"}
            {{- else if eq $external.type "LoadBalancer" }}
            - {name: EXTERNAL_PORT, value: "{{ .Values.ports.external }}"}
            {{- end }}
            {{- if ne $external.type "none" }}
            - name: EXTERNAL_HOST
              value: {{ $external.host | default "{nodeIP}" | replace "{id}" "$(POD_INDEX)" | replace "{nodeIP}" "$(NODE_IP)" | replace "{nodeName}" "$(NODE_NAME)" | quote }}
            - {name: CLIENTS_ADDRESS, value: "{{ $host }}:{{ .Values.ports.kafka }}"}
            {{- end }}
            {{- with .Values.heap }}
            - {name: OTTLA_HEAP_OPTS, value: "-Xms64m -Xmx{{ . }} -XX:MaxDirectMemorySize={{ div (include "ottla.mebibytes" .) 2 }}m"}
            {{- end }}
            {{- with .Values.env }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports:
            {{- range $port, $number := .Values.ports }}
            {{- if or (ne $port "external") (ne $external.type "none") }}
            - {name: {{ $port }}, containerPort: {{ $number }}}
            {{- end }}
            {{- end }}
          # A node is live also while it waits for the others or recovers its logs.
          startupProbe:
            httpGet: {path: /health/live, port: http, scheme: {{ upper $scheme }}}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet: {path: /health/live, port: http, scheme: {{ upper $scheme }}}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /health/ready, port: http, scheme: {{ upper $scheme }}}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          lifecycle:
            preStop:
              exec:
                command: [bash, /etc/ottla/config/pre-stop.sh, "{{ $scheme }}://127.0.0.1:{{ .Values.ports.http }}/health/stoppable"]
          resources: {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/ottla}
            - {name: config, mountPath: /etc/ottla/config, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            {{- if $security.certificatesSecret }}
            - {name: certificates, mountPath: /etc/ottla/certificates, readOnly: true}
            {{- end }}
            {{- if $security.passwordSecret }}
            - {name: admin, mountPath: /etc/ottla/admin, readOnly: true}
            {{- end }}
            {{- range $number, $secret := $secrets }}
            - {name: secret-{{ $number }}, mountPath: /etc/ottla/secrets/{{ $secret }}, readOnly: true}
            {{- end }}
            {{- with .Values.volumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - name: config
          configMap:
            name: {{ $name }}
        - name: tmp
          emptyDir: {}
        {{- with $security.certificatesSecret }}
        {{- include "ottla.secretVolume" (list "certificates" . "ca.pem" "node.pem") | nindent 8 }}
        {{- end }}
        {{- with $security.passwordSecret }}
        {{- include "ottla.secretVolume" (list "admin" . "password") | nindent 8 }}
        {{- end }}
        {{- range $number, $secret := $secrets }}
        {{- include "ottla.secretVolume" (list (printf "secret-%d" $number) $secret) | nindent 8 }}
        {{- end }}
        {{- if $readsNode }}
        # Only the init container gets the token.
        - name: account
          projected:
            sources:
              - serviceAccountToken: {path: token, expirationSeconds: 600}
              - configMap: {name: kube-root-ca.crt, items: [{key: ca.crt, path: ca.crt}]}
        {{- end }}
        {{- with .Values.volumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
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
