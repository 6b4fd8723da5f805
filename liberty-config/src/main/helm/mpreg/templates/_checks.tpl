{{/* Refuses the mistakes that values.schema.json cannot name well. */}}
{{- define "mpreg.checks" -}}
{{- $auth := .Values.auth -}}
{{- if not .Values.image.repository -}}
{{- fail "set image.repository to the image that you have built from liberty/Containerfile or wildfly/Containerfile" -}}
{{- end -}}
{{- if not (regexMatch "^[a-z]" (include "mpreg.name" .)) -}}
{{- fail "the name of a Service must begin with a letter; choose another release name, or set fullnameOverride" -}}
{{- end -}}
{{- if and $auth.enabled $auth.external (not $auth.existingSecret) -}}
{{- fail "auth.external needs auth.existingSecret, with the password of auth.monitorUser" -}}
{{- end -}}
{{- if and $auth.enabled (not $auth.external) -}}
{{- $users := include "mpreg.users" . | fromJson -}}
{{- if not (hasKey $users $auth.monitorUser) -}}
{{- fail (printf "auth.monitorUser is %s, who is not in auth.users" $auth.monitorUser) -}}
{{- end -}}
{{- /* A user without a known role counts as a client, so a misspelt viewer could send and consume. */ -}}
{{- $known := list "mpreg-admin" "mpreg-operator" "mpreg-client" "mpreg-viewer" "mpreg-public-page" "mpreg-federation" -}}
{{- range $name, $roles := $users -}}
{{- range $roles -}}
{{- if and (hasPrefix "mpreg" (lower .)) (not (has . $known)) -}}
{{- fail (printf "auth.users.%s has the role %s; MPREG's roles are %s" $name . (join ", " $known)) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- if and (or .Values.tls.extraNames .Values.tls.extraAddresses) (or .Values.tls.existingSecret (not .Values.tls.enabled)) -}}
{{- fail "tls.extraNames and tls.extraAddresses are for a generated certificate: they need tls.enabled, without tls.existingSecret" -}}
{{- end -}}
{{- range $key, $_ := .Values.podLabels -}}
{{- if hasKey (include "mpreg.labels" $ | fromYaml) $key }}{{ fail (printf "podLabels has %s, which the chart sets" $key) }}{{ end -}}
{{- end -}}
{{- end -}}
