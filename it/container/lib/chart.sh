# shellcheck shell=bash
# The release "mpreg" in the namespace "shop", and requests to its pods.

pods=(mpreg-0 mpreg-1 mpreg-2)
definitions=$work/definitions.json
deploy() {
  helm upgrade --install mpreg "$release/helm/mpreg" --set image.repository=mpreg --set-file "definitions=$definitions" "$@"
}
address() { echo "127.0.28.1${1##*-}"; }
# ask POD USER PATH [OPTION...]: asks a pod under the name of the clients' Service.
ask() {
  curl -sS --cacert "$work/$1/tls/ca.crt" --resolve "mpreg.shop.svc:9443:$(address "$1")" -w '\n%{http_code}' \
    -u "$2:$(cat "$work/$1/users/$2" 2>/dev/null)" "${@:4}" "https://mpreg.shop.svc:9443/mpreg/$3"
}
mpreg() {
  inside "$1" mpreg --on "https://$1.mpreg-nodes.shop.svc:9443" --ca-file /etc/mpreg/tls/ca.crt \
    --user admin --password-file /etc/mpreg/users/admin "${@:2}"
}
