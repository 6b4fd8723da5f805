{{- /* Each generated value is read back from the cluster, so an upgrade keeps it. Like the volumes, it outlives the release. */}}
{{- $name := include "mpreg.name" . }}

{{- if not .Values.clusterSecret.existingSecret }}
{{- $kept := lookup "v1" "Secret" .Release.Namespace (print $name "-cluster") | dig "data" dict }}
---
apiVersion: v1
kind: Secret
metadata:
  {{- include "mpreg.metadata" (list . "-cluster") | nindent 2 }}
  annotations:
    helm.sh/resource-policy: keep
data:
  {{- /* A key stays when it leaves the list: the pods that have not restarted still name it. */}}
  {{- range concat (keys $kept) .Values.clusterSecret.keys | uniq | sortAlpha }}
  {{ quote . }}: {{ get $kept . | default (randAlphaNum 48 | b64enc) | quote }}
  {{- end }}
{{- end }}

{{- if and .Values.auth.enabled (not .Values.auth.existingSecret) }}
{{- $kept := lookup "v1" "Secret" .Release.Namespace (print $name "-users") | dig "data" dict }}
---
apiVersion: v1
kind: Secret
metadata:
  {{- include "mpreg.metadata" (list . "-users") | nindent 2 }}
  annotations:
    helm.sh/resource-policy: keep
data:
  {{- range $user, $_ := include "mpreg.users" . | fromJson }}
  {{ quote $user }}: {{ get $kept $user | default (randAlphaNum 32 | b64enc) | quote }}
  {{- end }}
{{- end }}
