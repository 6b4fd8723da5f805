# shellcheck shell=bash
# Definitions that the entry point shares with the probe and the stop hook.

# The files that a start generates.
run=/tmp/mpreg

say() { echo "MPREG: $*" >&2; }

# Ends with the exit code of a configuration error.
refuse() {
  echo "MPREG does not start: $*" >&2
  exit 78
}

# Prints an IP address as the host of a URL.
bracketed() { if [[ $1 == *:* ]]; then echo "[$1]"; else echo "$1"; fi; }

# Asks this container's own server, whose certificate need not name the address.
ask() { curl --silent --show-error --insecure --globoff --noproxy '*' --http1.1 "$@"; }
