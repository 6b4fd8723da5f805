{{- if .Values.podDisruptionBudget.enabled }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "mpreg.metadata" (list . "") | nindent 2 }}
spec:
  maxUnavailable: 1
  # A pod that cannot become ready must not keep its machine from being drained.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "mpreg.selector" . | nindent 6 }}
{{- end }}
