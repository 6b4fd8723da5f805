{{- if and .Values.tls.enabled (not .Values.tls.existingSecret) }}
{{- $name := include "mpreg.name" . }}
{{- $days := 3650 }}

{{- /* No pod mounts the authority's key. It is kept to sign a certificate with other names, which the pods already trust. */}}
{{- $kept := lookup "v1" "Secret" .Release.Namespace (print $name "-ca") | dig "data" dict }}
{{- $ca := dict }}
{{- if $kept }}
{{- $ca = buildCustomCert (get $kept "tls.crt") (get $kept "tls.key") }}
{{- else }}
{{- $ca = genCA (print $name " authority") $days }}
{{- end }}

{{- $names := list $name (print $name "." .Release.Namespace) "localhost" }}
{{- range list (include "mpreg.host" .) (include "mpreg.nodesHost" .) (print "*." (include "mpreg.nodesHost" .)) }}
{{- $names = concat $names (list . (print . "." $.Values.clusterDomain)) }}
{{- end }}
{{- $names = concat $names .Values.tls.extraNames | uniq }}
{{- $addresses := prepend .Values.tls.extraAddresses "127.0.0.1" | uniq }}
{{- $issuedFor := list $names $addresses $ca.Cert | toJson | sha256sum }}

{{- $present := lookup "v1" "Secret" .Release.Namespace (print $name "-tls") }}
{{- $certificate := dict }}
{{- if eq (dig "metadata" "annotations" "mpreg.io/issued-for" "" $present) $issuedFor }}
{{- $certificate = buildCustomCert (get $present.data "tls.crt") (get $present.data "tls.key") }}
{{- else }}
{{- $certificate = genSignedCert $name $addresses $names $days $ca }}
{{- end }}
apiVersion: v1
kind: Secret
type: kubernetes.io/tls
metadata:
  {{- include "mpreg.metadata" (list . "-ca") | nindent 2 }}
  annotations:
    helm.sh/resource-policy: keep
data:
  tls.crt: {{ b64enc $ca.Cert }}
  tls.key: {{ b64enc $ca.Key }}
---
apiVersion: v1
kind: Secret
type: kubernetes.io/tls
metadata:
  {{- include "mpreg.metadata" (list . "-tls") | nindent 2 }}
  annotations:
    helm.sh/resource-policy: keep
    mpreg.io/issued-for: {{ quote $issuedFor }}
data:
  ca.crt: {{ b64enc $ca.Cert }}
  tls.crt: {{ b64enc $certificate.Cert }}
  tls.key: {{ b64enc $certificate.Key }}
{{- end }}
