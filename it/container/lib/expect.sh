# shellcheck shell=bash
# Assertions. The first one that fails ends the check.

passed=0

pass() {
  passed=$((passed + 1))
  printf 'ok  %3d s  %s\n' "$SECONDS" "$1"
}

fail() {
  printf 'FAILED: %s\n%s\nThe logs are in %s\n' "$1" "${2:-}" "$work" >&2
  exit 1
}

# expect RULE COMMAND...: the command succeeds.
expect() {
  local output
  output=$("${@:2}" 2>&1) || fail "$1" "$output"
  pass "$1"
}

# prints PATTERN COMMAND...: succeeds if the output matches, whatever the exit code is.
prints() {
  local output
  output=$("${@:2}" 2>&1) || true
  [[ $output =~ $1 ]] || { printf 'expected /%s/ in: %s\n' "$1" "$(tail -c 3000 <<<"$output")" && false; }
}

not() { ! "$@"; }

# soon COMMAND...: succeeds as soon as the command does. The limit only keeps a failed check from hanging.
soon() {
  local end=$((SECONDS + ${PATIENCE:-240})) output
  until output=$("$@" 2>&1); do
    ((SECONDS < end)) || { echo "$output" && return 1; }
    sleep 1
  done
}
