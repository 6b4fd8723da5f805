# shellcheck shell=bash
# Key stores from the PEM files of a Kubernetes TLS secret: tls.crt, tls.key and, optionally, ca.crt.

certificates=/etc/mpreg/tls

prepare_certificates() {
  local problem
  if [[ -d $certificates && -n $(ls -A "$certificates") ]]; then
    [[ -r $certificates/tls.crt && -r $certificates/tls.key ]] ||
      refuse "$certificates must have tls.crt and tls.key, readable for user $EUID."
  elif [[ -n ${MPREG_CLUSTER_URL:-} ]]; then
    refuse "The nodes of a cluster must trust each other's certificates. Mount tls.crt, tls.key and ca.crt in $certificates."
  else
    certificates=$data/tls
    make_own_certificate
  fi
  certificate_state=$(certificate_state)
  problem=$(make_key_store 2>&1) || refuse "tls.crt and tls.key in $certificates are no certificate with its unencrypted key, in PEM: $problem"
  openssl x509 -in "$certificates/tls.crt" -noout -checkend 0 >/dev/null || say "$certificates/tls.crt has expired."
  if [[ -n ${MPREG_CLUSTER_URL:-} && -z ${MPREG_CLUSTER_TRUST_STORE:-} && -s $certificates/ca.crt ]]; then
    make_trust_store
    export MPREG_CLUSTER_TRUST_STORE=$run/authorities.p12 MPREG_CLUSTER_STORE_PASSWORD_FILE=$run/store-password
  fi
}

# Makes a self-signed certificate at the first start, and at a start in its last 30 days.
make_own_certificate() {
  local names=DNS:localhost,IP:127.0.0.1,IP:::1 problem
  if ! openssl x509 -in "$certificates/tls.crt" -noout -checkend $((30 * 86400)) &>/dev/null; then
    if [[ $HOSTNAME =~ ^[A-Za-z0-9.-]+$ ]]; then names+=,DNS:$HOSTNAME; fi
    mkdir -p "$certificates"
    problem=$(openssl req -x509 -newkey rsa:2048 -nodes -days 825 -subj /CN=mpreg \
      -addext "subjectAltName=$names" -addext extendedKeyUsage=serverAuth \
      -keyout "$certificates/tls.key" -out "$certificates/tls.crt" 2>&1) ||
      refuse "No certificate can be made in $certificates: $problem"
  fi
  say "No certificate is mounted in /etc/mpreg/tls. Clients must trust the self-signed $certificates/tls.crt."
}

make_key_store() {
  openssl pkcs12 -export -name node -in "$certificates/tls.crt" -inkey "$certificates/tls.key" -passin pass: \
    -passout "file:$run/store-password" -out "$run/node.p12.new" && mv "$run/node.p12.new" "$run/node.p12"
}

# keytool takes only the first certificate of a file.
make_trust_store() {
  local line pem='' count=0 problem
  while IFS= read -r line || [[ -n $line ]]; do
    if [[ $line == *'-BEGIN CERTIFICATE-'* ]]; then pem='' line='-----BEGIN CERTIFICATE-----'; fi
    pem+=$line$'\n'
    if [[ $line == *'-END CERTIFICATE-'* ]]; then
      count=$((count + 1))
      problem=$(keytool -importcert -noprompt -alias "authority-$count" -storetype PKCS12 \
        -keystore "$run/authorities.p12" -storepass:file "$run/store-password" <<<"$pem" 2>&1) ||
        refuse "Certificate $count of $certificates/ca.crt cannot be read: $problem"
    fi
  done <"$certificates/ca.crt"
  ((count > 0)) || refuse "$certificates/ca.crt has no certificate in PEM."
}

certificate_state() { cat "$certificates/tls.crt" "$certificates/tls.key" 2>&1 | sha256sum; }

# Gives a renewed certificate to the server, for as long as the server runs. A failure is tried again.
watch_certificates() {
  local state problem reported=''
  while sleep 10 && kill -0 $$ 2>/dev/null; do
    state=$(certificate_state) || true
    if [[ $state == "$certificate_state" ]]; then continue; fi
    if problem=$({ make_key_store && reload_key_store; } 2>&1); then
      certificate_state=$state
      say "The server takes the renewed certificate in $certificates."
    elif [[ $state != "$reported" ]]; then
      reported=$state
      say "The changed certificate in $certificates is not in use: $problem"
    fi
  done
}
