{{/* The fields of a pod that choose its machine. */}}
{{- define "mpreg.placement" -}}
{{- $pods := dict "matchLabels" (include "mpreg.selector" . | fromYaml) -}}
{{- $apart := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" $pods -}}
{{- $rules := dict
      "required" (dict "requiredDuringSchedulingIgnoredDuringExecution" (list $apart))
      "preferred" (dict "preferredDuringSchedulingIgnoredDuringExecution" (list (dict "weight" 100 "podAffinityTerm" $apart))) -}}
{{- $affinity := deepCopy (default dict .Values.affinity) -}}
{{- if and (hasKey $rules .Values.antiAffinity) (not (hasKey $affinity "podAntiAffinity")) -}}
{{- $_ := set $affinity "podAntiAffinity" (get $rules .Values.antiAffinity) -}}
{{- end -}}
{{- $zones := dict "maxSkew" 1 "topologyKey" "topology.kubernetes.io/zone" "whenUnsatisfiable" "ScheduleAnyway" "labelSelector" $pods -}}
{{- $fields := dict "topologySpreadConstraints" (default (list $zones) .Values.topologySpreadConstraints) -}}
{{- range $field, $value := dict "affinity" $affinity "nodeSelector" .Values.nodeSelector "tolerations" .Values.tolerations -}}
{{- if $value }}{{ $_ := set $fields $field $value }}{{ end -}}
{{- end -}}
{{- toYaml $fields -}}
{{- end -}}
