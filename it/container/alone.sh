# shellcheck shell=bash
# One container, as docker run starts it.

password='ab<c&"d${e}\f'"'"' g:h'
variables() { printf '%s\n' "${@:2}" >"$work/$1/env"; }
ask() { curl -sS --cacert "$work/web1/data/tls/tls.crt" -w '\n%{http_code}' "${@:2}" "https://localhost:9443/$1"; }
mpreg() { inside web1 env "MPREG_PASSWORD=$password" mpreg --on https://localhost:9443 --ca-file /data/tls/tls.crt --user admin "$@"; }
echo '127.0.0.1 web1' >>"$work/hosts"
create web1

# An application, as an image from this one would add it. Liberty makes its log at the first transaction.
mkdir -p "$work/application/WEB-INF/classes"
echo '@jakarta.ejb.Singleton @jakarta.ejb.Startup public class Begin { @jakarta.annotation.PostConstruct void begin() {} }' >"$work/Begin.java"
javac -cp "$servers/wlp/dev/api/spec/*" -proc:none -d "$work/application/WEB-INF/classes" "$work/Begin.java"
if [[ $server == liberty ]]; then folder=config/dropins; else folder=opt/jboss/wildfly/standalone/deployments; fi
jar -cf "$image/$folder/begin.war" -C "$work/application" .

variables web1 MPREG_NODE_ID=web1
expect "without credentials it refuses, and names the choices" prints 'MPREG_ADMIN_PASSWORD.*MPREG_TRANSPORT_SECURED=false' run web1

variables web1 MPREG_NODE_ID=web1 "MPREG_ADMIN_PASSWORD=$password" MPREG_QUEUE_MAX_DEPHT=5
start web1
expect "with a password it becomes healthy, as user $user" soon inside web1 "${health_check[@]}"
expect "it is secured" grep 'it is secured' "$work/web1/log"
echo "    listens on: $(listeners web1)"
expect "only the TLS port leaves the container" prints '^\*:9443( 127\.0\.0\.1:[0-9]+)*$' listeners web1
expect "a request without a login is refused" prints '401$' ask mpreg/api/v1/nodes
expect "a wrong password is refused" prints '401$' ask mpreg/api/v1/nodes -u admin:wrong
expect "a password with XML and shell syntax logs in" prints 'web1.*200$' ask mpreg/api/v1/nodes -u "admin:$password"
expect "the server's own metrics are closed" prints '40[134]$' ask metrics
expect "the image's command line sends a message" mpreg queue send orders kept
expect "the transaction log is on the volume" soon prints 'tranlog/log1|tx-object-store/Shadow' find "$work/web1/data/transactions"
stop web1
expect "the log names a misspelt key" grep MPREG_QUEUE_MAX_DEPHT "$work/web1/log"
expect "the log does not have the password" not grep -F "$password" "$work/web1/log"

variables web1 MPREG_NODE_ID=web1 MPREG_TRANSPORT_SECURED=false
user=34567 expect "another user id is told whose the data are" prints 'belongs to user' run web1
start web1
expect "an open node becomes healthy" soon inside web1 "${health_check[@]}"
if [[ $server == liberty ]]; then port=9080; else port=8080; fi
expect "it has only its plain port" prints "^\\*:$port( 127\\.0\\.0\\.1:[0-9]+)*\$" listeners web1
expect "it has the message, without a login" prints kept inside web1 mpreg --on "http://localhost:$port" queue browse orders
stop web1

variables web1 MPREG_NODE_ID=web1 MPREG_TLS=false "MPREG_ADMIN_PASSWORD=$password" MPREG_QUEUE_MAX_DEPTH=many
start web1
expect "a wrong key is named in the log" soon grep MPREG-2001 "$work/web1/log"
expect "the server goes on without MPREG" soon grep -E 'CWWKF0011I|WFLYSRV0026' "$work/web1/log"
expect "the startup probe fails" not inside web1 /opt/mpreg/container/probe started
stop web1
