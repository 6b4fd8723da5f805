# shellcheck shell=bash
# Runs the image as a container: process 1 of a namespace, without capabilities, on a read-only root folder.
# The container NAME is the folder $work/NAME: "env" has its variables, "mounts" its volumes, "log" its output.

# It is in no list of users. Its group is 0.
user=23456
declare -A launchers=()
echo '127.0.0.1 localhost' >"$work/hosts"

# create NAME: a container with an empty volume.
create() {
  mkdir -p "$work/$1/root"
  install -d -m 1777 "$work/$1/tmp"
  cp -a "$image/data" "$work/$1/data"
  printf '%s\n' "$work/$1/data /data rw" "$work/$1/tmp /tmp rw" "$work/hosts /etc/hosts ro" >"$work/$1/mounts"
  : >"$work/$1/env"
}

# Sets "confined" to the command that runs a program as the container NAME does.
confine() {
  local variables
  mapfile -t variables < <(image_variables && cat "$work/$1/env")
  # MaxRAM stands for the memory limit.
  confined=(setpriv --reuid "$user" --regid 0 --clear-groups --no-new-privs --bounding-set -all
    env -i -C "$image_folder" HOME=/ "HOSTNAME=$1" "${variables[@]}" "JAVA_TOOL_OPTIONS=-XX:MaxRAM=2g -XX:TieredStopAtLevel=1")
}

# Continues in the new namespaces, and becomes the container's program.
enter() {
  local folder=$1 source target mode
  hostname "${folder##*/}"
  mount --bind -o ro "$image" "$folder/root"
  mount_system "$folder/root"
  while read -r source target mode; do mount --bind -o "$mode" "$source" "$folder/root$target"; done <"$folder/mounts"
  exec chroot "$folder/root" "${@:2}"
}

# run NAME [ARGUMENT...]: replaces this shell with the container.
run() {
  confine "$1"
  image=$image java_home=$java_home exec unshare --mount --uts --pid --fork --kill-child \
    bash -ec "$(declare -f mount_system enter)"'; enter "$@"' - "$work/$1" "${confined[@]}" "$entry_point" "${@:2}"
}

start() {
  if [[ -f $work/$1/log ]]; then cat "$work/$1/log" >>"$work/$1/earlier.log"; fi
  run "$@" >"$work/$1/log" 2>&1 &
  launchers[$1]=$!
}

# The launcher may have an earlier child, which has ended.
process_of() { awk '{ print $NF }' "/proc/${launchers[$1]}/task/${launchers[$1]}/children"; }

# inside NAME COMMAND...: as docker exec does.
inside() {
  confine "$1"
  nsenter --target "$(process_of "$1")" --mount --uts --pid --root --wd "${confined[@]}" "${@:2}"
}

# stop NAME: sends SIGTERM, and fails unless the server ends by itself, in order.
stop() {
  local code=0
  kill -TERM "$(process_of "$1")"
  soon not test -s "/proc/${launchers[$1]}/exe" || fail "$1 ends after SIGTERM"
  wait "${launchers[$1]}" || code=$?
  [[ $code == 0 || $code == 143 ]] || fail "$1 ends after SIGTERM" "exit code $code"
  expect "$1 stops in order after SIGTERM" grep -E 'CWWKE0036I|WFLYSRV0050' "$work/$1/log"
}

# Prints the addresses on which the server of the container NAME listens.
listeners() { inside "$1" ss -Hltnp | awk '/"java"/ { sub(/\[::ffff:/, "", $4); sub(/\]/, "", $4); print $4 }' | LC_ALL=C sort | xargs; }
