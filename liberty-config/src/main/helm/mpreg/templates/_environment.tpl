{{/* The users with their roles, as JSON. Some versions of Helm keep a user that was set to null. */}}
{{- define "mpreg.users" -}}
{{- $users := dict -}}
{{- range $name, $roles := .Values.auth.users -}}
{{- if $roles }}{{ $_ := set $users $name $roles }}{{ end -}}
{{- end -}}
{{- toJson $users -}}
{{- end -}}

{{/* The variables that follow from the values, as entries of a container's env. */}}
{{- define "mpreg.environment" -}}
{{- $env := dict "MPREG_NODE_CLUSTER" (include "mpreg.name" .) -}}
{{- /* A witness implies auto, so growing to three nodes and back restarts no pod. */ -}}
{{- if and (ge (int .Values.replicas) 3) (not (get .Values.config "mpreg.cluster.witness")) }}{{ $_ := set $env "MPREG_QUEUE_REPLICAS" "auto" }}{{ end -}}

{{- $own := dict
      "MPREG_TRANSPORT_SECURED" "auth.enabled" "MPREG_USERS" "auth.users" "MPREG_TLS" "tls.enabled"
      "MPREG_CLUSTER_SECRET_FILE" "clusterSecret" "MPREG_NODE_DATA_DIR" "persistence" "MPREG_CLUSTER_SEEDS" "replicas"
      "MPREG_NODE_ID" "fullnameOverride" "MPREG_CLUSTER_URL" "fullnameOverride" -}}
{{- if .Values.definitions }}{{ $_ := set $own "MPREG_NODE_DEFINITIONS" "definitions" }}{{ end -}}
{{- range $key, $value := .Values.config -}}
{{- $variable := regexReplaceAll "[^A-Z0-9]" (upper $key) "_" -}}
{{- if hasKey $own $variable -}}
{{- fail (printf "config has %s, which the chart sets; see the value %s" $key (get $own $variable)) -}}
{{- end -}}
{{- /* toString would print a million as 1e+06. */ -}}
{{- $_ := set $env $variable (ternary $value (toJson $value) (kindIs "string" $value)) -}}
{{- end -}}

{{- $secrets := list -}}
{{- range .Values.clusterSecret.keys }}{{ $secrets = append $secrets (print "/etc/mpreg/cluster/" .) }}{{ end -}}
{{- $_ := set $env "MPREG_CLUSTER_SECRET_FILE" (join "," $secrets) -}}
{{- $_ := set $env "MPREG_TRANSPORT_SECURED" (toString .Values.auth.enabled) -}}
{{- $_ := set $env "MPREG_TLS" (toString .Values.tls.enabled) -}}
{{- $_ := set $env "MPREG_LISTEN_PORT" (include "mpreg.port" .) -}}
{{- with .Values.jvmOptions }}{{ $_ := set $env "MPREG_JVM_OPTIONS" . }}{{ end -}}
{{- if .Values.definitions }}{{ $_ := set $env "MPREG_NODE_DEFINITIONS" "/etc/mpreg/definitions/definitions.json" }}{{ end -}}

{{- if .Values.auth.enabled -}}
{{- $users := list -}}
{{- range $name, $roles := include "mpreg.users" . | fromJson -}}
{{- $users = append $users (print $name "=" (join "," $roles)) -}}
{{- end -}}
{{- $_ := set $env "MPREG_USERS" (ternary "external" (join " " $users) .Values.auth.external) -}}
{{- $_ := set $env "MPREG_STOP_USER" .Values.auth.monitorUser -}}
{{- end -}}
{{- range $name, $value := $env }}
- name: {{ $name }}
  value: {{ replace "$" "$$" $value | quote }}
{{- end -}}
{{- end -}}
