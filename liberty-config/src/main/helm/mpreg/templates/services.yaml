# For clients: the pods that are ready.
apiVersion: v1
kind: Service
metadata:
  {{- include "mpreg.metadata" (list . "") | nindent 2 }}
  {{- with .Values.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  selector:
    {{- include "mpreg.selector" . | nindent 4 }}
  ports:
    - name: {{ include "mpreg.scheme" . }}
      port: {{ include "mpreg.servicePort" . }}
      targetPort: mpreg
---
# For the nodes and Prometheus: all pods. A pod is not ready before it has reached the others by their names.
apiVersion: v1
kind: Service
metadata:
  {{- include "mpreg.metadata" (list . "-nodes") | nindent 2 }}
    app.kubernetes.io/component: nodes
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "mpreg.selector" . | nindent 4 }}
  ports:
    - name: {{ include "mpreg.scheme" . }}
      port: {{ include "mpreg.port" . }}
      targetPort: mpreg
