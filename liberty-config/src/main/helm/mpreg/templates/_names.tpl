{{/* The name leaves room for the suffixes of pods, revisions and Secrets. */}}
{{- define "mpreg.name" -}}
{{- $name := ternary .Release.Name (print .Release.Name "-mpreg") (contains "mpreg" .Release.Name) | replace "." "-" -}}
{{- if gt (len $name) 46 -}}
{{- $name = print (trunc 39 $name) "-" (sha256sum $name | trunc 6) -}}
{{- end -}}
{{- default $name .Values.fullnameOverride -}}
{{- end -}}

{{/* The DNS name of the clients' Service. */}}
{{- define "mpreg.host" -}}
{{ include "mpreg.name" . }}.{{ .Release.Namespace }}.svc
{{- end -}}

{{/* The DNS name of the headless Service, below which each pod has its own. */}}
{{- define "mpreg.nodesHost" -}}
{{ include "mpreg.name" . }}-nodes.{{ .Release.Namespace }}.svc
{{- end -}}

{{- define "mpreg.scheme" -}}
{{ ternary "https" "http" .Values.tls.enabled }}
{{- end -}}

{{- define "mpreg.port" -}}
{{ ternary 9443 9080 .Values.tls.enabled }}
{{- end -}}

{{- define "mpreg.servicePort" -}}
{{ default (include "mpreg.port" .) .Values.service.port }}
{{- end -}}

{{/* The URL at which nodes reach a pod. Takes the root and the pod's name. */}}
{{- define "mpreg.fabricUrl" -}}
{{- $root := first . -}}
{{ ternary "wss" "ws" $root.Values.tls.enabled }}://{{ last . }}.{{ include "mpreg.nodesHost" $root }}:{{ include "mpreg.port" $root }}/mpreg/fabric
{{- end -}}

{{- define "mpreg.usersSecret" -}}
{{ default (print (include "mpreg.name" .) "-users") .Values.auth.existingSecret }}
{{- end -}}

{{- define "mpreg.tlsSecret" -}}
{{ default (print (include "mpreg.name" .) "-tls") .Values.tls.existingSecret }}
{{- end -}}

{{- define "mpreg.clusterSecret" -}}
{{ default (print (include "mpreg.name" .) "-cluster") .Values.clusterSecret.existingSecret }}
{{- end -}}

{{- define "mpreg.selector" -}}
app.kubernetes.io/name: mpreg
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{- define "mpreg.labels" -}}
{{ include "mpreg.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version | replace "+" "_" }}
{{- end -}}

{{/* Name, namespace and labels of an object. Takes the root and the suffix of the name. */}}
{{- define "mpreg.metadata" -}}
{{- $root := first . -}}
name: {{ print (include "mpreg.name" $root) (last .) | quote }}
namespace: {{ $root.Release.Namespace | quote }}
labels:
  {{- include "mpreg.labels" $root | nindent 2 }}
{{- end -}}
