# shellcheck shell=bash
# A real control plane without machines, and the kubelet's part: a pod of the API becomes a container.

export KUBECONFIG=$work/control/config KUBECACHEDIR=$work/control/cache
export HELM_CACHE_HOME=$work/control/helm HELM_CONFIG_HOME=$work/control/helm HELM_DATA_HOME=$work/control/helm
unset "${!HELM_KUBE@}"

start_control_plane() {
  local folder=$work/control token
  token=$(openssl rand -hex 16)
  mkdir "$folder"
  echo "$token,check,check,system:masters" >"$folder/tokens"
  openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=api -addext subjectAltName=IP:127.0.0.1 \
    -keyout "$folder/key" -out "$folder/certificate" 2>/dev/null
  etcd --data-dir "$folder/etcd" --unsafe-no-fsync &>"$folder/etcd.log" &
  kube-apiserver --etcd-servers http://127.0.0.1:2379 --bind-address 127.0.0.1 --advertise-address 127.0.0.1 \
    --endpoint-reconciler-type none --service-cluster-ip-range 10.96.0.0/24 --token-auth-file "$folder/tokens" \
    --tls-cert-file "$folder/certificate" --tls-private-key-file "$folder/key" --service-account-issuer check \
    --service-account-key-file "$folder/key" --service-account-signing-key-file "$folder/key" &>"$folder/api.log" &
  {
    kubectl config set-cluster check --server https://127.0.0.1:6443 --certificate-authority "$folder/certificate"
    kubectl config set-credentials check --token "$token"
    kubectl config set-context check --cluster check --user check --namespace shop
    kubectl config use-context check
  } >/dev/null
  expect "the API server of $(kube-apiserver --version) runs" soon kubectl get --raw /readyz
  kube-controller-manager --kubeconfig "$KUBECONFIG" --controllers statefulset,serviceaccount,disruption \
    --leader-elect=false --secure-port 0 &>"$folder/controllers.log" &
  kubectl create namespace shop >/dev/null
  kubectl label namespace shop pod-security.kubernetes.io/enforce=restricted >/dev/null
}

# unpack KIND NAME FOLDER: writes the keys of a Secret or ConfigMap as files.
unpack() {
  local key value
  mkdir -p "$3"
  kubectl get "$1" "$2" -o json | jq -r '(.binaryData // .data) | to_entries[] | "\(.key) \(.value)"' |
    while read -r key value; do base64 -d <<<"$value" | install -m 440 /dev/stdin "$3/$key"; done
}

# load_pod NAME ADDRESS: gives the container NAME the variables and volumes of its pod.
load_pod() {
  local folder=$work/$1 kind name path
  if [[ ! -d $folder ]]; then
    create "$1"
    jq -r --arg address "$2" '"\($address) \(.spec.hostname).\(.spec.subdomain).\(.metadata.namespace).svc \(.spec.hostname)"' \
      <(kubectl get pod "$1" -o json) >>"$work/hosts"
  fi
  kubectl get pod "$1" -o json >"$folder/pod.json"
  {
    kubectl get configmap "$(jq -r '.spec.containers[0].envFrom[0].configMapRef.name' "$folder/pod.json")" -o json |
      jq -r '.data | to_entries[] | "\(.key)=\(.value)"'
    jq -r '.metadata.name as $pod | .spec.containers[0].env[]
      | "\(.name)=\(.value // {"metadata.name": $pod}[.valueFrom.fieldRef.fieldPath]
        | gsub("\\$\\(MPREG_NODE_ID\\)"; $pod) | gsub("\\$\\$"; "$"))"' "$folder/pod.json"
    # The pods share one network here, so each has two addresses of its own.
    printf '%s\n' "MPREG_LISTEN_ADDRESS=$2" "MPREG_INNER_ADDRESS=${2/127.0./127.1.}"
  } >"$folder/env"
  ip address replace "$2/8" dev lo
  ip address replace "${2/127.0./127.1.}/8" dev lo
  sed -i '4,$d' "$folder/mounts"
  while read -r kind name path; do
    unpack "$kind" "$name" "$folder/${path##*/}"
    echo "$folder/${path##*/} $path ro" >>"$folder/mounts"
  done < <(jq -r '.spec | .containers[0].volumeMounts[] as $mount | .volumes[] | select(.name == $mount.name)
    | (.secret // empty | "secret \(.secretName)"), (.configMap // empty | "configmap \(.name)")
    | "\(.) \($mount.mountPath)"' "$folder/pod.json")
}

# handler NAME FIELD: runs a probe or hook of the pod.
handler() {
  local command
  mapfile -t command < <(jq -r ".spec.containers[0].$2.exec.command[]" "$work/$1/pod.json")
  inside "$1" "${command[@]}"
}
