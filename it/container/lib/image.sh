# shellcheck shell=bash
# Builds an image as a folder. The base is this machine's /usr with the server, laid out like the makers' image.
# The instructions come from the shipped Containerfile.

image=$work/image
image_user=0:0
image_folder=/
java_home=$(dirname "$(dirname "$(readlink -f "$(command -v java)")")")
declare -A image_env=([PATH]=$java_home/bin:/usr/bin [JAVA_HOME]=$java_home [LANG]=C.UTF-8)

# Gives the root folder $1 the programs, devices and processes.
mount_system() {
  local device
  mount --bind -o ro /usr "$1/usr"
  if [[ $java_home != /usr/* ]]; then mount --bind -o ro "$java_home" "$1$java_home"; fi
  for device in null zero random urandom; do mount --bind "/dev/$device" "$1/dev/$device"; done
  mount -t proc proc "$1/proc"
}

build_base() {
  local path
  mkdir -p "$image"/{usr,dev,proc,etc/ssl,etc/mpreg/{users,tls,cluster,definitions},opt} "$image$java_home"
  install -d -m 1777 "$image/tmp"
  touch "$image"/dev/{null,zero,random,urandom} "$image/etc/hosts"
  ln -s /proc/self/fd "$image/dev/fd"
  for path in /bin /sbin /lib /lib64 /etc/alternatives /etc/java* /etc/ld.so.cache /etc/ssl/{certs,openssl.cnf}; do
    if [[ -e $path ]]; then cp -a "$path" "$image$path"; fi
  done
  echo 'hosts: files' >"$image/etc/nsswitch.conf"
  echo 'root:x:0:0::/:/bin/bash' >"$image/etc/passwd"
  echo 'root:x:0:' >"$image/etc/group"
  if [[ $server == liberty ]]; then
    path=$image/opt/ol/wlp
    mkdir -p "$path"/{output,usr/servers/defaultServer/{apps,dropins,configDropins/defaults}} "$image/logs"
    cp -a "$servers"/wlp/{bin,dev,lib,templates} "$path"
    chmod +x "$path/bin/server"
    echo '<server><httpEndpoint id="defaultHttpEndpoint" host="*"/></server>' \
      >"$path/usr/servers/defaultServer/configDropins/defaults/open-default-port.xml"
    ln -s opt/ol/wlp/usr/servers/defaultServer "$image/config"
    chown -R 1001:0 "$path" "$image/logs" && chmod -R g+rw "$path" "$image/logs"
    # The makers' JVM is OpenJ9, which nothing may use.
    printf '#!/bin/sh\necho "This is the OpenJ9 of the base image." >&2\nexit 1\n' | install -D /dev/stdin "$image/opt/java/openjdk/bin/java"
    image_env+=([JAVA_HOME]=/opt/java/openjdk [PATH]=/opt/java/openjdk/bin:/usr/bin:/opt/ol/wlp/bin)
    image_env+=([LOG_DIR]=/logs [WLP_OUTPUT_DIR]=/opt/ol/wlp/output)
  else
    path=$image/opt/jboss/wildfly
    mkdir "$image/opt/jboss"
    cp -a "$servers"/wildfly-*/ "$path"
    rm -rf "$path"/standalone/{data,log,configuration/standalone-mpreg.xml}
    chown -R 1000:0 "$path" && chmod -R g+rw "$path"
    image_env+=([JBOSS_HOME]=/opt/jboss/wildfly)
  fi
}

image_variables() {
  local name
  for name in "${!image_env[@]}"; do echo "$name=${image_env[$name]}"; done
}

expanded() {
  local text=$1 name
  for name in "${!image_env[@]}"; do text=${text//"\${$name}"/${image_env[$name]}}; done
  echo "$text"
}

copy_to_image() {
  local owner=0:0 source target
  # This machine's JVM stands for that of the stage.
  if [[ $1 == --from=java ]]; then ln -s "$java_home" "$image$3" && return; fi
  if [[ $1 == --chown=* ]]; then owner=${1#*=} && shift; fi
  target=${*: -1}
  if [[ $target != /* ]]; then target=$image_folder/$target; fi
  for source in "${@:1:$#-1}"; do
    # The zip keeps no permissions, and a user's umask may be strict.
    if [[ -d $release/$source ]]; then
      install -D -m 600 -o "${owner%:*}" -g "${owner#*:}" -t "$image$target" "$release/$source"*
    elif [[ $target == */ ]]; then
      install -D -m 600 -o "${owner%:*}" -g "${owner#*:}" -t "$image$target" "$release/$source"
    else
      install -D -m 600 -o "${owner%:*}" -g "${owner#*:}" "$release/$source" "$image$target"
    fi
  done
}

run_in_image() {
  local variables
  mapfile -t variables < <(image_variables)
  java_home=$java_home unshare --mount bash -ec "$(declare -f mount_system)"'; mount_system "$1"; exec chroot "$@"' - \
    "$image" env -i -C "$image_folder" "${variables[@]}" JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1 sh -c "$1"
}

build_image() {
  local instruction rest pair
  build_base
  # Without -r, read joins the continued lines.
  # shellcheck disable=SC2162,SC2086
  while read -u 3 instruction rest; do
    case $instruction in
      '' | '#'* | ARG | FROM | VOLUME | EXPOSE | CMD) ;;
      USER) image_user=$rest ;;
      WORKDIR) image_folder=$(expanded "$rest") ;;
      ENV) for pair in $(expanded "$rest"); do image_env[${pair%%=*}]=${pair#*=}; done ;;
      COPY) copy_to_image $rest ;;
      RUN) run_in_image "$rest" >>"$work/build.log" 2>&1 || fail "RUN $rest" "$(tail "$work/build.log")" ;;
      ENTRYPOINT) entry_point=$(jq -r '.[0]' <<<"$rest") ;;
      HEALTHCHECK) mapfile -t health_check < <(jq -r '.[]' <<<"${rest#*CMD}") ;;
      *) fail "the check does not know the instruction $instruction" ;;
    esac
  done 3<"$release/$server/Containerfile"
  pass "the instructions of $server/Containerfile run"
}
