# shellcheck shell=bash
# Installs the packages and downloads that `compose/stack` needs.

java_is_new_enough() {
  local version
  version=$(java -version 2>&1 | sed -n 's/.* version "\([0-9]*\).*/\1/p') || return 1
  [[ -n $version ]] && ((version >= 17))
}

postgres_bin() {
  local newest
  newest=$(printf '%s\n' /usr/lib/postgresql/*/bin/initdb | sort -V | tail -n 1)
  [[ -x $newest ]] && dirname "$newest"
}

missing_packages() {
  # The rdkafka crate builds librdkafka, which also needs a C++ compiler.
  { command -v cc && command -v c++ && command -v make; } >/dev/null || echo build-essential
  command -v pkg-config >/dev/null || echo pkg-config
  # The Kafka TLS tests link against the system's OpenSSL.
  pkg-config --exists openssl 2>/dev/null || echo libssl-dev
  # The example log reader and moto (the AWS mock) run in Python virtual environments.
  python3 -c 'import ensurepip' 2>/dev/null || echo python3-venv
  java_is_new_enough || echo default-jre-headless
  command -v mvn >/dev/null || echo maven
  { command -v redis-server && command -v redis-cli; } >/dev/null || echo redis-server
  postgres_bin >/dev/null || echo postgresql
  command -v curl >/dev/null || echo curl
  # The tests pause and kill processes.
  { type -P kill && command -v pgrep; } >/dev/null || echo procps
  command -v caddy >/dev/null || echo caddy
  [[ -x /usr/sbin/nginx ]] || command -v nginx >/dev/null || echo nginx
  [[ -x /usr/sbin/pgbouncer ]] || command -v pgbouncer >/dev/null || echo pgbouncer
}

install_missing() {
  local packages
  mapfile -t packages < <(missing_packages)
  ((${#packages[@]})) || return 0
  local apt=(apt-get install --yes --no-install-recommends "${packages[@]}")
  command -v apt-get >/dev/null || usage_error "install what Debian calls: ${packages[*]}"
  ((EUID == 0)) || usage_error "something is missing, please run: sudo ${apt[*]}"
  log "installing ${packages[*]} by apt-get"
  # A subshell, so that its EXIT trap removes the temporary files that stop the packages from starting their servers.
  (install_quietly "${apt[@]}") || fail "that failed: ${apt[*]}"
  mapfile -t packages < <(missing_packages)
  ((${#packages[@]} == 0)) || fail "still missing after the installation: ${packages[*]}"
}

install_quietly() {
  local log policy=/usr/sbin/policy-rc.d clusters=/etc/postgresql-common/createcluster.d
  log=$(mktemp)
  TEMPORARY_FILES=("$log")
  trap 'rm -f "${TEMPORARY_FILES[@]}"' EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM
  export DEBIAN_FRONTEND=noninteractive
  if [[ ! -e $policy ]]; then
    TEMPORARY_FILES+=("$policy")
    printf '#!/bin/sh\nexit 101\n' >"$policy"
    chmod 755 "$policy"
  fi
  local get=(apt-get -o DPkg::Lock::Timeout=120 --yes --no-install-recommends)
  {
    "${get[@]}" update
    if [[ " $* " == *" postgresql "* ]]; then
      "${get[@]}" install postgresql-common
      if [[ ! -e $clusters/usher-stack.conf ]]; then
        mkdir -p "$clusters"
        TEMPORARY_FILES+=("$clusters/usher-stack.conf")
        echo 'create_main_cluster = false' >"$clusters/usher-stack.conf"
      fi
    fi
    "${get[@]}" "${@:2}"
  } >"$log" 2>&1 || {
    tail -n 20 "$log" >&2
    return 1
  }
  # Newly installed servers must not start at the next boot either.
  if [[ -d /run/systemd/system ]]; then
    [[ " $* " != *" redis-server "* ]] || systemctl disable --quiet redis-server.service
    [[ " $* " != *" postgresql "* ]] || systemctl disable --quiet postgresql.service
    [[ " $* " != *" caddy "* ]] || systemctl disable --quiet caddy.service
    [[ " $* " != *" nginx "* ]] || systemctl disable --quiet nginx.service
    [[ " $* " != *" pgbouncer "* ]] || systemctl disable --quiet pgbouncer.service
  fi
}

fetch_kafka() {
  [[ ! -d $KAFKA_LIBS ]] || return 0
  local log attempt
  exec 8<"$HERE/pom.xml"
  flock 8
  if [[ ! -d $KAFKA_LIBS ]]; then
    log "downloading Kafka $KAFKA_VERSION from Maven Central"
    mkdir -p "$HERE/.stack"
    rm -rf "$KAFKA_LIBS.part"
    for attempt in 1 2 3; do
      if log=$(mvn -B -U -f "$HERE/pom.xml" dependency:copy-dependencies \
        -DincludeScope=runtime -DoutputDirectory="$KAFKA_LIBS.part" 2>&1); then
        mv "$KAFKA_LIBS.part" "$KAFKA_LIBS"
        break
      fi
      ((attempt < 3)) || {
        tail -n 20 <<<"$log" >&2
        fail "the download failed"
      }
      sleep 2
    done
  fi
  exec 8<&-
}

fetch_moto() {
  [[ ! -f $MOTO/complete ]] || return 0
  exec 8<"$HERE/pom.xml"
  flock 8
  if [[ ! -f $MOTO/complete ]]; then
    log "downloading moto $MOTO_VERSION from PyPI"
    rm -rf "$MOTO"
    python3 -m venv "$MOTO"
    "$MOTO/bin/pip" install --quiet --disable-pip-version-check --no-compile \
      "moto[secretsmanager]==$MOTO_VERSION" flask flask-cors >&2 || fail "the download failed"
    touch "$MOTO/complete"
  fi
  exec 8<&-
}
