# shellcheck shell=bash
# The figures of docs/how-to/sizing.md: disk, live heap and resident memory of a pod with the chart's defaults.

# Prints the figures of each pod, since the leader of a queue needs more than its other replicas.
measure() {
  local pod java heap resident booked
  for pod in "${pods[@]}"; do
    java=$(inside "$pod" bash -c 'grep -lx java /proc/[0-9]*/comm' | cut -d / -f 3)
    heap=$(inside "$pod" jcmd "$java" GC.class_histogram 2>&1 | awk '$1 == "Total" { print int($3 / 2^20) }')
    resident=$(inside "$pod" awk '/VmRSS/ { print int($2 / 1024) }' "/proc/$java/status")
    booked=$(ask "$pod" monitor metrics | awk '/^mpreg_memory_bytes/ { sum += $NF } END { print int(sum / 2^20) }')
    echo "    $1, $pod, in MiB: heap $heap, booked $booked, resident $resident," \
      "disk $(cd "$work/$pod/data" && du -sm -- * | xargs)"
  done
}

fill() {
  java "-Djdk.net.hosts.file=$work/hosts" "-Djavax.net.ssl.trustStore=$work/mpreg-0/tmp/mpreg/authorities.p12" \
    "-Djavax.net.ssl.trustStorePassword=$(<"$work/mpreg-0/tmp/mpreg/store-password")" -cp "$release/mpreg-api.jar" \
    "$here/lib/Fill.java" wss://mpreg-0.mpreg-nodes.shop.svc:9443/mpreg/ws "$work/mpreg-0/users/client" "$@"
}

start_control_plane
: >"$definitions"
expect "the chart is installed" deploy --set 'config.mpreg\.queue\.max-depth=1000000'
expect "it has three pods" soon kubectl get pod "${pods[@]}"
for pod in "${pods[@]}"; do load_pod "$pod" "$(address "$pod")"; done
for pod in "${pods[@]}"; do start "$pod"; done
for pod in "${pods[@]}"; do expect "$pod becomes ready" soon handler "$pod" readinessProbe; done
expect "it answers" prints '200$' ask mpreg-0 admin api/v1/queues
measure "no queue"

for number in {1..8}; do
  expect "queue $number is made" soon prints '20[01]$' ask mpreg-0 admin "api/v1/queues/q$number" -X PUT --json '{}'
done
measure "$(mpreg mpreg-0 replica ls 2>/dev/null | tail -n +2 | wc -l) groups"

for total in 250000 500000; do
  expect "a queue takes 250000 messages of 1 KiB" fill q1 250000
  measure "$total messages"
done
