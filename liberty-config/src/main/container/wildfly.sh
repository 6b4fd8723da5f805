# shellcheck shell=bash
# The part of the entry point for WildFly. The server runs in a copy of its folder standalone, which it changes.

plain_port=8080
base=$run/standalone

health_url() { echo "http://$(bracketed "$inner_address"):9990/health"; }

configure_server() {
  local name
  mkdir -p "$base/data"
  for name in configuration deployments lib data/content; do
    if [[ -d $JBOSS_HOME/standalone/$name ]]; then cp -RL "$JBOSS_HOME/standalone/$name" "$base/$name"; fi
  done
  chmod -R u+w "$base"
  keep_transactions
  if ((${#roles[@]})); then add_users; fi
  {
    echo "jboss.tx.node.id=$(<"$data/transactions/node-identifier")"
    echo "jboss.bind.address=$address"
    echo "jboss.bind.address.management=$inner_address"
    echo "tls.enabled=$tls"
    if $tls; then
      echo "jboss.https.port=$port"
      echo "plain.address=$inner_address"
      echo "tls.key-store=$run/node.p12"
      echo "tls.key-store-password=$store_password"
    else
      echo "jboss.http.port=$port"
    fi
  } >"$run/server.properties"
}

# Prepared transactions must outlive the container. So must their identifier, which no other server may have.
keep_transactions() {
  local name
  for name in tx-object-store ejb-xa-recovery; do
    mkdir -p "$data/transactions/$name"
    ln -s "$data/transactions/$name" "$base/data/$name"
  done
  if [[ ! -s $data/transactions/node-identifier ]]; then
    openssl rand -hex 10 >"$data/transactions/node-identifier"
    sync "$data/transactions/node-identifier" "$data/transactions"
  fi
}

add_users() {
  local name digest
  for name in "${!roles[@]}"; do
    digest=$(printf %s "$name:ApplicationRealm:${passwords[$name]}" | md5sum)
    printf '\n%s\n' "$name=${digest%% *}" >>"$base/configuration/application-users.properties"
    printf '\n%s\n' "$name=${roles[$name]}" >>"$base/configuration/application-roles.properties"
  done
}

reload_key_store() {
  JAVA_OPTS="-Xmx64m -XX:+UseSerialGC -Duser.home=$run" "$JBOSS_HOME/bin/jboss-cli.sh" --connect --timeout=30000 \
    --controller="$(bracketed "$inner_address"):9990" \
    --commands=/subsystem=elytron/key-store=node:load,/subsystem=elytron/key-manager=node:init
}

become_server() {
  export JAVA_OPTS="$jvm_options -Djava.awt.headless=true ${JAVA_OPTS:-}"
  # Without this the server's script does not pass SIGTERM on.
  export LAUNCH_JBOSS_IN_BACKGROUND=true
  exec "$JBOSS_HOME/bin/standalone.sh" -c standalone-mpreg.xml -Djboss.server.base.dir="$base" \
    -P "$run/server.properties" "$@"
}
