# shellcheck shell=bash
# The users of a secured container: names and roles from MPREG_USERS, passwords from files.

passwords_folder=/etc/mpreg/users
# Both by name. They are empty if the image has a user registry of its own.
declare -A roles=() passwords=()

read_users() {
  local entry name entries
  local word='[A-Za-z0-9][A-Za-z0-9._@-]*'
  read -r -d '' -a entries <<<"${MPREG_USERS:-}" || true
  if ((${#entries[@]} == 0)); then entries=(admin=mpreg-admin); fi
  if [[ ${entries[*]} == external ]]; then entries=(); fi
  for entry in "${entries[@]}"; do
    # The entry is not shown, because it may be a misplaced password.
    [[ $entry =~ ^$word=$word(,$word)*$ ]] ||
      refuse "MPREG_USERS must list users with their roles, as in 'admin=mpreg-admin shop=mpreg-client,sales', or be 'external'."
    name=${entry%%=*}
    [[ -z ${roles[$name]:-} ]] || refuse "MPREG_USERS has the user $name twice."
    roles[$name]=${entry#*=}
    passwords[$name]=$(password_of "$name")
  done
  [[ -z ${MPREG_ADMIN_PASSWORD:-} || -n ${roles[admin]:-} ]] ||
    refuse "MPREG_ADMIN_PASSWORD is set, but MPREG_USERS has no user admin."
}

# Prints the password of user $1, without a byte order mark and the white space around it.
password_of() {
  local LC_ALL=C file=$passwords_folder/$1 source text
  source=$file
  if [[ $1 == admin && -n ${MPREG_ADMIN_PASSWORD:-} ]]; then
    [[ ! -e $file ]] || refuse "Both MPREG_ADMIN_PASSWORD and $file are there. Remove one."
    source=MPREG_ADMIN_PASSWORD
    text=$MPREG_ADMIN_PASSWORD
  elif [[ ! -f $file && -z ${MPREG_USERS:-} ]]; then
    refuse "the node is secured, and its user admin has no password. Choose one:
  set MPREG_ADMIN_PASSWORD, or mount a file with the password at $file;
  list other users in MPREG_USERS, or set it to 'external' if the image has a user registry of its own;
  set MPREG_TRANSPORT_SECURED=false for an open node, where anyone who can connect may do everything."
  elif [[ ! -f $file || ! -r $file ]]; then
    refuse "The user $1 has no password: $file is no file that user $EUID can read."
  elif IFS= read -r -d '' text <"$file"; then # succeeds only at a zero byte
    refuse "$file is binary or UTF-16. Save it as UTF-8."
  fi
  text=${text#$'\xef\xbb\xbf'}
  text=${text#"${text%%[![:space:]]*}"}
  text=${text%"${text##*[![:space:]]}"}
  [[ -n $text && $text != *[[:cntrl:]]* ]] || refuse "$source must hold a password on one line."
  printf %s "$text"
}

# Keeps the login of the stop hook as the server has it now: the mounted file may change before the stop.
save_stop_login() {
  local password
  [[ -n ${MPREG_STOP_USER:-} ]] || return 0
  password=$(password_of "$MPREG_STOP_USER")
  echo "Authorization: Basic $(printf %s "$MPREG_STOP_USER:$password" | base64 -w 0)" >"$run/stop-login"
}
