# shellcheck shell=bash
# The figures of docs/how-to/sizing.md: disk, live heap and resident memory of a pod with the chart's defaults.

measure() {
  local java heap
  java=$(inside mpreg-0 bash -c 'grep -lx java /proc/[0-9]*/comm' | cut -d / -f 3)
  heap=$(inside mpreg-0 jcmd "$java" GC.class_histogram 2>&1 | awk '$1 == "Total" { print int($3 / 1024) }')
  echo "    $1: heap $heap KiB,$(inside mpreg-0 grep VmRSS "/proc/$java/status" | tr -s '\t ' ' ' | cut -d : -f 2) resident," \
    "disk in MiB: $(cd "$work/mpreg-0/data" && du -sm -- * | xargs)"
}

start_control_plane
: >"$definitions"
expect "the chart is installed" deploy
expect "it has three pods" soon kubectl get pod "${pods[@]}"
for pod in "${pods[@]}"; do load_pod "$pod" "$(address "$pod")"; done
for pod in "${pods[@]}"; do start "$pod"; done
for pod in "${pods[@]}"; do expect "$pod becomes ready" soon handler "$pod" readinessProbe; done
expect "it answers" prints '200$' ask mpreg-0 admin api/v1/queues
measure "no queue"

for number in {1..8}; do
  expect "queue $number is made" soon prints '20[01]$' ask mpreg-0 admin "api/v1/queues/q$number" -X PUT --json '{}'
  if ((number == 1)); then measure "one group"; fi
done
measure "$(mpreg mpreg-0 replica ls 2>/dev/null | tail -n +2 | wc -l) groups"
