# The seeds stand outside the pods' template, so that a change of their number restarts no pod.
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "mpreg.metadata" (list . "-seeds") | nindent 2 }}
data:
  {{- $seeds := list }}
  {{- range until (int .Values.replicas) }}
  {{- $seeds = append $seeds (include "mpreg.fabricUrl" (list $ (print (include "mpreg.name" $) "-" .))) }}
  {{- end }}
  MPREG_CLUSTER_SEEDS: {{ join "," $seeds | quote }}
{{- if .Values.definitions }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "mpreg.metadata" (list . "-definitions") | nindent 2 }}
# The bytes stay as they are, so that the lines which the node names are those of your file.
binaryData:
  definitions.json: {{ b64enc .Values.definitions | quote }}
{{- end }}
