# shellcheck shell=bash
# Starts, stops and probes the server processes of `compose/stack`.

# Prints a live process's start time, in clock ticks since boot. PIDs are reused, but a PID and a start time together
# identify one process.
process_start_time() {
  local stat
  { read -r stat <"/proc/$1/stat"; } 2>/dev/null || return 1
  read -ra stat <<<"${stat##*) }"
  [[ ${stat[0]} != Z ]] && echo "${stat[19]}"
}

boot_id() { cat /proc/sys/kernel/random/boot_id; }

# Succeeds if the process in the service's pid file is still running, and sets PID to its id.
is_running() {
  local start_time boot
  PID=
  { read -r PID start_time boot <"$DIR/$1/pid"; } 2>/dev/null || return 1
  [[ $boot == "$(boot_id)" && $start_time == "$(process_start_time "$PID")" ]]
}

# Prints the descendants of a comma-separated list of processes.
descendants() {
  local children
  children=$(pgrep --parent "$1") || return 0
  echo "$children"
  descendants "${children//$'\n'/,}"
}

# Starts a server in its own session, so that Ctrl-C reaches only this script, which then stops the servers in order.
spawn() {
  local name=$1 home=$2
  shift 2
  [[ ! -f $DIR/$name/log ]] || mv "$DIR/$name/log" "$DIR/$name/log.1"
  (cd "$home" && exec setsid "$@") </dev/null >"$DIR/$name/log" 2>&1 8<&- 9<&- &
  local pid=$!
  disown "$pid"
  echo "$pid $(process_start_time "$pid") $(boot_id)" >"$DIR/$name/pid"
}

wait_for_exit() {
  local pid=$1 deadline=$((SECONDS + $2))
  while process_start_time "$pid" >/dev/null; do
    ((SECONDS < deadline)) || return 1
    sleep 0.05
  done
}

stop_service() {
  local name=$1 signal=TERM
  is_running "$name" || return 0
  # SIGINT is Postgres's fast shutdown: it refuses connections, aborts transactions and writes a checkpoint.
  [[ $name != postgres ]] || signal=INT
  kill -s "$signal" "$PID" 2>/dev/null || true
  wait_for_exit "$PID" "$STOP_SECONDS" || kill_service "$name"
  rm -f "$DIR/$name/pid"
}

kill_service() {
  local name=$1 pids segment
  is_running "$name" || return 0
  mapfile -t pids < <(descendants "$PID")
  pids+=("$PID")
  kill -s KILL "${pids[@]}" 2>/dev/null || true
  local pid
  for pid in "${pids[@]}"; do
    wait_for_exit "$pid" "$STOP_SECONDS" || fail "process $pid of $name does not end"
  done
  if [[ $name == postgres ]]; then
    # Remove the shared memory segment and the lock file that a killed Postgres leaves behind. The lock would block a
    # restart until the dead process is reaped. Removal is safe, because all its processes have exited.
    read -r _ segment < <(sed -n 7p "$POSTGRES_HOME/data/postmaster.pid" 2>/dev/null) || true
    [[ -z ${segment:-} ]] || ipcrm -m "$segment" 2>/dev/null || true
    rm -f "$POSTGRES_HOME/data/postmaster.pid"
  fi
  rm -f "$DIR/$name/pid"
}

# Prints a setting from the `up --kafka` file with a leading comma, for appending to the default list.
extra_kafka_setting() { [[ ! -f $DIR/kafka.properties ]] || sed -n "s/^$1=/,/p" "$DIR/kafka.properties"; }

java_kafka() { java "${KAFKA_JVM[@]}" -cp "$KAFKA_LIBS/*" "$@"; }

start_kafka() {
  local name=$1 n=${1#kafka-} controllers=() bootstrap quorum i
  local home=$DIR/$name replicas=$BROKERS in_sync=$(((BROKERS + 1) / 2))
  for ((i = 1; i <= BROKERS; i++)); do
    controllers+=("$i@127.0.0.1:${CONTROLLER_PORTS[i]}:${KAFKA_DIRECTORIES[i]}")
  done
  bootstrap=$(addresses "${CONTROLLER_PORTS[@]:1}")
  quorum=--standalone
  ((BROKERS == 1)) || quorum=--initial-controllers=$(
    IFS=,
    echo "${controllers[*]}"
  )
  mkdir -p "$home/tmp"
  cat >"$home/server.properties" <<PROPERTIES
process.roles=broker,controller
node.id=$n
controller.quorum.bootstrap.servers=$bootstrap
listeners=BROKER://127.0.0.1:${KAFKA_PORTS[n]},CONTROLLER://127.0.0.1:${CONTROLLER_PORTS[n]}$(extra_kafka_setting listeners)
advertised.listeners=BROKER://127.0.0.1:${KAFKA_PORTS[n]},CONTROLLER://127.0.0.1:${CONTROLLER_PORTS[n]}$(extra_kafka_setting listeners)
listener.security.protocol.map=BROKER:PLAINTEXT,CONTROLLER:PLAINTEXT$(extra_kafka_setting listener.security.protocol.map)
inter.broker.listener.name=BROKER
controller.listener.names=CONTROLLER
log.dirs=$home/data

broker.session.timeout.ms=3000
broker.heartbeat.interval.ms=500

message.max.bytes=$MESSAGE_MAX_BYTES
replica.fetch.max.bytes=$MESSAGE_MAX_BYTES
auto.create.topics.enable=false
unclean.leader.election.enable=false
default.replication.factor=$replicas
min.insync.replicas=$in_sync

offsets.topic.replication.factor=$replicas
offsets.topic.num.partitions=4
transaction.state.log.replication.factor=$replicas
transaction.state.log.min.isr=$in_sync
transaction.state.log.num.partitions=4
share.coordinator.state.topic.replication.factor=$replicas
share.coordinator.state.topic.min.isr=$in_sync
share.coordinator.state.topic.num.partitions=4
group.initial.rebalance.delay.ms=0
group.min.session.timeout.ms=1000

log.cleaner.dedupe.buffer.size=16777216
# An idle controller would otherwise write two empty records a second.
metadata.max.idle.interval.ms=0
PROPERTIES
  [[ ! -f $DIR/kafka.properties ]] ||
    grep -vE '^(listeners|listener\.security\.protocol\.map)=' "$DIR/kafka.properties" >>"$home/server.properties"
  # KAFKA_OPTS is split into words on purpose, as in Kafka's own scripts.
  # shellcheck disable=SC2206
  local java=(java "${KAFKA_JVM[@]}" "$(broker_class_option "$name")" ${KAFKA_OPTS:-} -Djava.io.tmpdir="$home/tmp"
    -Dorg.slf4j.simpleLogger.showDateTime=true
    -Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS -cp "$KAFKA_LIBS/*")
  # A firewall rule can match a broker's outgoing connections only by its group id.
  [[ -z ${KAFKA_GROUP_ID_BASE:-} ]] || java=(setpriv --regid=$((KAFKA_GROUP_ID_BASE + n)) --keep-groups -- "${java[@]}")
  # Formats the data directory if it is new, then execs the broker, so that one PID covers both steps.
  # shellcheck disable=SC2016 # the inner bash expands the variables
  local script='[[ -f $1/data/meta.properties ]] ||
    "${@:4}" kafka.tools.StorageTool format --ignore-formatted -c "$1/server.properties" \
      --cluster-id "$2" "$3" || exit
    exec "${@:4}" kafka.Kafka "$1/server.properties"'
  spawn "$name" "$home" bash -c "$script" "$name" "$home" "$KAFKA_CLUSTER" "$quorum" "${java[@]}"
}

# A broker logs "Kafka Server started" once it has joined the cluster.
kafka_is_ready() {
  port_is_open "${KAFKA_PORTS[${1#kafka-}]}" && grep -q 'Kafka Server started' "$DIR/$1/log"
}

start_redis() {
  mkdir -p "$DIR/redis/data"
  cat >"$DIR/redis/redis.conf" <<CONF
bind 127.0.0.1
port $REDIS_PORT
dir "$DIR/redis/data"
appendonly yes
appendfsync everysec
save ""
CONF
  spawn redis "$DIR/redis" redis-server "$DIR/redis/redis.conf"
}

redis_is_ready() { [[ $(redis-cli -h 127.0.0.1 -p "$REDIS_PORT" ping 2>/dev/null) == PONG ]]; }

start_postgres() {
  local bin run_as=()
  bin=$(postgres_bin)
  mkdir -p "$DIR/postgres" "$POSTGRES_HOME"
  if ((EUID == 0)); then
    run_as=("${AS_POSTGRES[@]}")
    chmod 755 "$DIR/postgres"
    chown postgres: "$POSTGRES_HOME"
  fi
  # Initialises the data directory if it is missing, then execs the server, so that one PID covers both steps.
  # shellcheck disable=SC2016 # the inner bash expands the variables
  local script='cd "$1" || exit
    if [[ ! -d data ]]; then
      rm -rf data.part
      "$2/initdb" -D data.part -U usher --auth=scram-sha-256 --pwfile=<(echo "$PGPASSWORD") \
        --encoding=UTF8 --locale=C.UTF-8 --no-sync >initdb.log 2>&1 || { cat initdb.log; exit 1; }
      "$2/postgres" --single -D data.part postgres <<<"create database usher" || exit
      mv data.part data
    fi
    unset PGPASSWORD
    exec "$2/postgres" -D "$1/data" -c listen_addresses=127.0.0.1 -c port="$3" \
      -c unix_socket_directories= -c dynamic_shared_memory_type=mmap -c max_connections=400 \
      -c fsync="$4" -c autovacuum="$5"'
  PGPASSWORD=$POSTGRES_PASSWORD spawn postgres "$POSTGRES_HOME" \
    "${run_as[@]}" bash -c "$script" postgres "$POSTGRES_HOME" "$bin" "$POSTGRES_PORT" "${POSTGRES_FSYNC:-on}" \
    "${POSTGRES_AUTOVACUUM:-on}"
}

postgres_is_ready() {
  PGPASSWORD=$POSTGRES_PASSWORD PGCONNECT_TIMEOUT=2 "$(postgres_bin)/psql" -qAtX \
    -h 127.0.0.1 -p "$POSTGRES_PORT" -U usher -d usher -c 'select 1' >/dev/null 2>&1
}

start_service() { "start_${1%%-*}" "$1"; }

await_service() {
  local name=$1 deadline=$((SECONDS + START_SECONDS))
  until "${name%%-*}_is_ready" "$name"; do
    if ! is_running "$name"; then
      show_log "$name"
      fail "$name ended while it started"
    elif ((SECONDS >= deadline)); then
      show_log "$name"
      fail "$name does not serve after $START_SECONDS s"
    fi
    sleep 0.2
  done
}

show_log() {
  log "the end of $DIR/$1/log:"
  tail -n 25 "$DIR/$1/log" >&2 || true
}
