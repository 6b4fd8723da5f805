# shellcheck shell=bash
# The chart in a real control plane, and three servers with what it renders.

secrets() { kubectl get secret "${@/#/mpreg-}" -o json | jq -c '[(.items // [.])[].data]'; }
revision() { kubectl get statefulset mpreg -o json | jq -c .spec.template; }

start_control_plane
printf '\xef\xbb\xbf{\r\n  "queues": {"declared": {}}\r\n}\r\n' >"$definitions"
expect "the API server takes the chart" deploy
expect "three pods are admitted at once, as restricted" soon kubectl get pod "${pods[@]}"
expect "the disruption budget covers them" soon prints '^3 2$' \
  kubectl get pdb mpreg -o 'jsonpath={.status.expectedPods} {.status.desiredHealthy}'

for pod in "${pods[@]}"; do load_pod "$pod" "$(address "$pod")"; done
start mpreg-0

first=$(secrets cluster users ca tls)
template=$(revision)
deploy >/dev/null
expect "an upgrade keeps the secrets" test "$(secrets cluster users ca tls)" = "$first"
deploy --set replicas=5 >/dev/null
expect "more nodes restart no pod" test "$(revision)" = "$template"
helm uninstall mpreg >/dev/null
deploy >/dev/null
expect "a new installation takes the secrets over" test "$(secrets cluster users ca tls)" = "$first"

expect "a pod starts without the others" soon handler mpreg-0 startupProbe
expect "it is live" handler mpreg-0 livenessProbe
expect "it is not ready" not handler mpreg-0 readinessProbe
expect "it would stop at once" handler mpreg-0 lifecycle.preStop
start mpreg-1
start mpreg-2
for pod in "${pods[@]}"; do expect "$pod becomes ready, as user $user" soon handler "$pod" readinessProbe; done
expect "they are one cluster" soon grep -E 'has the members \[mpreg-., mpreg-., mpreg-.\]' "$work/mpreg-0/log"
expect "only the TLS port leaves a pod" prints '^(127\.0\.0\.1:[0-9]+ )*127\.0\.28\.10:9443( 127\.1\.28\.10:[0-9]+)*$' listeners mpreg-0
expect "a stranger is refused" prints '401$' ask mpreg-0 stranger api/v1/nodes
expect "the monitor gets the metrics" prints 'mpreg_node_info.*200$' ask mpreg-1 monitor metrics
expect "the monitor may change nothing" prints '403$' ask mpreg-1 monitor api/v1/queues/x -X PUT --json '{}'
expect "the definitions are imported" soon prints '"replicas": ?3.*200$' ask mpreg-1 admin api/v1/queues/declared
expect "a new queue takes a message" mpreg mpreg-2 queue send orders replicated
expect "it has three replicas" prints '"replicas": ?3' ask mpreg-1 admin api/v1/queues/orders
expect "a queue without replicas is made on mpreg-2" prints '201$' ask mpreg-2 admin api/v1/queues/single -X PUT --json '{"replicas": 1}'
expect "it takes a message" mpreg mpreg-2 queue send single handed-over

first=$(secrets cluster users ca)
deploy --set 'tls.extraNames={mpreg.example}' >/dev/null
expect "a further name changes only the certificate" test "$(secrets cluster users ca)" = "$first"
unpack secret mpreg-tls "$work/mpreg-0/tls"
expect "a running server takes it" soon curl -sS --cacert "$work/mpreg-1/tls/ca.crt" \
  --resolve mpreg.example:9443:127.0.28.10 https://mpreg.example:9443/mpreg/

expect "mpreg-2 may stop" handler mpreg-2 lifecycle.preStop
stop mpreg-2
expect "it has handed over its queue" prints handed-over mpreg mpreg-0 queue browse single
expect "the next pod's wait has a limit" prints 'although that is not safe.*majority' inside mpreg-1 /opt/mpreg/container/before-stop 3
{ handler mpreg-1 lifecycle.preStop && ask mpreg-2 monitor api/v1/nodes; } >"$work/mpreg-1/hook.log" 2>&1 &
hook=$!
expect "the others take messages" mpreg mpreg-1 queue send orders meanwhile
load_pod mpreg-2 127.0.28.12
start mpreg-2
expect "mpreg-2 starts again" soon grep 'runs MPREG' "$work/mpreg-2/log"
wait "$hook" || fail "the next pod waits for it" "$(<"$work/mpreg-1/hook.log")"
pass "the next pod waits for it"
expect "mpreg-2 is ready again" soon handler mpreg-2 readinessProbe
stop mpreg-1
expect "no message is lost" soon prints 'replicated.*meanwhile' mpreg mpreg-2 queue browse orders
