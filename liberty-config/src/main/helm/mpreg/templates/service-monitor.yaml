{{- if .Values.serviceMonitor.enabled }}
{{- if .Values.auth.enabled }}
# A ServiceMonitor takes the user's name only from a Secret.
apiVersion: v1
kind: Secret
metadata:
  {{- include "mpreg.metadata" (list . "-monitor") | nindent 2 }}
data:
  username: {{ b64enc .Values.auth.monitorUser | quote }}
---
{{- end }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "mpreg.name" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- merge (dict) .Values.serviceMonitor.labels (include "mpreg.labels" . | fromYaml) | toYaml | nindent 4 }}
spec:
  selector:
    matchLabels:
      {{- include "mpreg.selector" . | nindent 6 }}
      app.kubernetes.io/component: nodes
  endpoints:
    - port: {{ include "mpreg.scheme" . }}
      scheme: {{ include "mpreg.scheme" . }}
      path: /mpreg/metrics
      interval: {{ .Values.serviceMonitor.interval }}
      {{- if .Values.auth.enabled }}
      basicAuth:
        username:
          name: {{ include "mpreg.name" . }}-monitor
          key: username
        password:
          name: {{ include "mpreg.usersSecret" . | quote }}
          key: {{ quote .Values.auth.monitorUser }}
      {{- end }}
      {{- if .Values.tls.enabled }}
      tlsConfig:
        serverName: {{ include "mpreg.host" . }}
        ca:
          secret:
            name: {{ include "mpreg.tlsSecret" . | quote }}
            key: ca.crt
      {{- end }}
      # The shipped rules expect one job for each cluster, and an instance that outlives a pod's address.
      relabelings:
        - action: replace
          targetLabel: job
          replacement: {{ .Release.Namespace }}/{{ include "mpreg.name" . }}
        - action: replace
          targetLabel: instance
          sourceLabels: [__meta_kubernetes_pod_name]
{{- end }}
