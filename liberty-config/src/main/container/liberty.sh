# shellcheck shell=bash
# The part of the entry point for Open Liberty. liberty.xml includes the file that it writes.

plain_port=9080

health_url() { echo "$own_url/health"; }

configure_server() {
  # The defaults of server.xml would replace variables of a drop-in, but not those of the environment.
  export HTTP_HOST=$address HTTP_PORT=$port
  if [[ $address == 0.0.0.0 || $address == :: ]]; then HTTP_HOST='*'; fi
  if $tls; then export HTTP_PORT=-1 HTTPS_PORT=$port; fi
  {
    echo '<server>'
    if $tls; then
      echo "  <include location='$here/tls.xml'/>"
      echo "  <variable name='tls.key-store' value='$run/node.p12'/>"
      echo "  <variable name='tls.key-store-password' value='$store_password'/>"
      echo "  <webAppSecurity ssoRequiresSSL='true'/>"
    fi
    if ((${#roles[@]})); then user_registry; fi
    echo '</server>'
  } >"$run/server.xml"
}

user_registry() {
  local name role
  local -A members=()
  echo '  <featureManager><feature>appSecurity-5.0</feature></featureManager>'
  echo "  <ltpa keysPassword='$store_password'/>"
  echo "  <basicRegistry id='users' realm='mpreg'>"
  for name in "${!roles[@]}"; do
    echo "    <user name='$name' password='$(encoded "${passwords[$name]}")'/>"
    for role in ${roles[$name]//,/ }; do members[$role]+="<member name='$name'/>"; done
  done
  for role in "${!members[@]}"; do echo "    <group name='$role'>${members[$role]}</group>"; done
  echo '  </basicRegistry>'
}

# Liberty's encoding hides nothing, but keeps the server from reading <, & or ${ in a password as syntax.
encoded() {
  local byte escapes=''
  for byte in $(printf %s "$1" | od -An -v -tu1); do printf -v escapes '%s\\x%02x' "$escapes" $((byte ^ 95)); done
  echo "{xor}$(printf %b "$escapes" | base64 -w 0)"
}

# The server polls the file.
reload_key_store() { :; }

become_server() {
  export WLP_OUTPUT_DIR=$run/output JVM_ARGS="$jvm_options ${JVM_ARGS:-}"
  if [[ ! -w ${LOG_DIR:-} ]]; then export LOG_DIR=$run/logs; fi
  # By default the console lacks the level at which MPREG reports its start, its members and its stop.
  export WLP_LOGGING_CONSOLE_LOGLEVEL=${WLP_LOGGING_CONSOLE_LOGLEVEL:-info}
  export WLP_LOGGING_CONSOLE_FORMAT=${WLP_LOGGING_CONSOLE_FORMAT:-simple}
  exec server run defaultServer "$@"
}
