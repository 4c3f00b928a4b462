# shellcheck shell=bash
# Manages the state directory of `compose/stack`: its lock, its layout file and its reserved ports.

PORT_CLAIMS_DIR=${TMPDIR:-/tmp}/usher-ports.$UID

# Takes an flock on the state directory itself. Every command that changes the stack must hold it.
lock() {
  while :; do
    mkdir -p "$DIR"
    exec 9<"$DIR"
    flock -w 300 9 || fail "another command has been at work in $DIR for minutes"
    [[ $DIR -ef /proc/$$/fd/9 ]] && return 0
  done
}
unlock() { exec 9<&-; }

# The `layout` file marks a directory as a stack. Nothing is ever deleted from a directory without it.
stack_exists() { [[ -f $DIR/layout ]]; }
load_layout() {
  stack_exists || fail "there is no stack in $DIR"
  # shellcheck source=/dev/null
  . "$DIR/layout"
}
has_server() { [[ ,$SERVERS, == *,$1,* ]]; }
services() {
  local n
  if has_server kafka; then
    for ((n = 1; n <= BROKERS; n++)); do echo "kafka-$n"; done
  fi
  if has_server redis; then echo redis; fi
  if has_server postgres; then echo postgres; fi
}

port_is_open() { (exec 3<>"/dev/tcp/127.0.0.1/$1") 2>/dev/null; }

# Prints a port range outside the kernel's ephemeral ports. An outgoing connection could otherwise take a killed
# broker's port and prevent its restart.
port_range() {
  local first=16000 last=31999 low=32768 high=60999
  read -r low high </proc/sys/net/ipv4/ip_local_port_range || true
  if ((first <= high && low <= last)); then
    if ((65535 - high >= 4000)); then
      first=$((high + 1)) last=65535
    elif ((low - 2000 >= 4000)); then
      first=2000 last=$((low - 1))
    fi
  fi
  echo "$first $last"
}

# Reserves a port with a symlink from the port number to the stack's directory. The reservation lasts as long as the
# directory exists, even while the server is down.
claim_port() {
  local link=$PORT_CLAIMS_DIR/$1
  mkdir -p "$PORT_CLAIMS_DIR"
  [[ ! -L $link || -e $link ]] || rm -f "$link"
  ln -s "$DIR" "$link" 2>/dev/null
}

free_ports() {
  local -A taken=()
  local port first last
  read -r first last < <(port_range)
  while ((${#taken[@]} < $1)); do
    port=$((first + SRANDOM % (last - first + 1)))
    [[ -z ${taken[$port]:-} ]] || continue
    port_is_open "$port" || ! claim_port "$port" || taken[$port]=1
  done
  echo "${!taken[@]}"
}

# Prints a random UUID in Kafka's base64url format. Skips ids with a leading dash, which would be parsed as options.
kafka_uuid() {
  local id=-
  while [[ $id == -* ]]; do
    id=$(head -c 16 /dev/urandom | base64 | tr '+/' '-_' | cut -c 1-22)
  done
  echo "$id"
}

create_layout() {
  local name ports n
  for name in kafka-1 kafka-2 kafka-3 redis postgres env; do
    [[ ! -e $DIR/$name ]] || usage_error "$DIR/$name is not a stack's; choose another USHER_STACK_DIR"
  done
  BROKERS=$1
  read -ra ports < <(free_ports $((2 * BROKERS + 2)))
  REDIS_PORT=${ports[0]}
  POSTGRES_PORT=${ports[1]}
  KAFKA_PORTS=("" "${ports[@]:2:BROKERS}")
  CONTROLLER_PORTS=("" "${ports[@]:2+BROKERS:BROKERS}")
  KAFKA_CLUSTER=$(kafka_uuid)
  KAFKA_DIRECTORIES=("")
  for ((n = 1; n <= BROKERS; n++)); do KAFKA_DIRECTORIES+=("$(kafka_uuid)"); done
  POSTGRES_PASSWORD=$(head -c 16 /dev/urandom | od -An -tx1 | tr -d ' \n')
  POSTGRES_HOME=$DIR/postgres/home
  if ((EUID == 0)) && ! "${AS_POSTGRES[@]}" test -x "$DIR"; then
    # Postgres refuses to run as root, and the `postgres` user cannot access the stack's directory.
    POSTGRES_HOME=$(mktemp -d /var/tmp/usher-postgres.XXXXXXXX)
  fi

  local brokers
  brokers=$(addresses "${KAFKA_PORTS[@]:1}")
  (
    umask 077
    {
      ! has_server kafka || printf 'export USHER_KAFKA__BROKERS=%q\n' "$brokers"
      ! has_server redis || printf 'export USHER_REDIS__URL=%q\n' "redis://127.0.0.1:$REDIS_PORT/0"
      ! has_server postgres || printf 'export USHER_POSTGRES__URL=%q\n' \
        "postgres://usher:$POSTGRES_PASSWORD@127.0.0.1:$POSTGRES_PORT/usher"
      printf 'export USHER_STACK=%q\n' "$SELF"
      printf 'export USHER_STACK_DIR=%q\n' "$DIR"
    } >"$DIR/env"
    declare -p SERVERS BROKERS REDIS_PORT POSTGRES_PORT KAFKA_PORTS CONTROLLER_PORTS KAFKA_CLUSTER \
      KAFKA_DIRECTORIES POSTGRES_PASSWORD POSTGRES_HOME |
      sed 's/^declare -[-a-z]* //' >"$DIR/layout.part"
    mv "$DIR/layout.part" "$DIR/layout"
  )
}

addresses() {
  local list
  list=$(printf ',127.0.0.1:%s' "$@")
  echo "${list:1}"
}
