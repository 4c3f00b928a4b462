# Runs usher's roles and a sample opening on Kafka, Redis and Postgres, in containers:
#
#   docker compose -f compose/compose.yaml up
#
# The first start builds usher, which takes some minutes. http://127.0.0.1:8080 then shows a concert that opens half a
# minute later; the console's API key is below. `down --volumes` stops everything and deletes the data. compose/demo
# runs the same deployment without Docker.
#
# If a port is taken, set its DEMO_*_PORT variable in the environment or in compose/.env.
#
# To start only the servers, with the same settings as compose/stack (which runs them natively, and also supports three
# brokers):
#
#   docker compose -f compose/compose.yaml up --wait kafka redis postgres
#   export USHER_KAFKA__BROKERS=127.0.0.1:9092
#   export USHER_REDIS__URL=redis://127.0.0.1:6379/0
#   export USHER_POSTGRES__URL=postgres://usher:usher@127.0.0.1:5432/usher
#
# For development only: the log is not replicated, and the password and keys are public. Ports are published only on
# 127.0.0.1. Other containers in this network reach Kafka at kafka:19092.
name: usher

x-usher: &usher
  image: usher
  # `migrate` builds the image. Parallel builds of one tag can fail, and no registry has it.
  pull_policy: never
  read_only: true
  # Rehearsals that are started in the console write temporary files.
  tmpfs: ["/tmp:mode=1777"]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  environment: &settings
    USHER_KAFKA__BROKERS: kafka:19092
    # The public events (docs/integrate/events.md).
    USHER_KAFKA__EVENTS_TOPIC: usher-events
    USHER_REDIS__URL: redis://redis:6379/0
    USHER_POSTGRES__URL: postgres://usher:usher@postgres:5432/usher?sslmode=disable
    USHER_AUTH__OPERATOR_KEY: an-operator-key-for-trying-it-out
    USHER_AUTH__MERCHANT_KEY: a-merchant-key-for-trying-it-all-out
    USHER_DRAW__KEYS: '[{id = "compose", secret = "a-key-of-draws-for-trying-it-out"}]'
    USHER_PASS__KEYS: '[{id = "compose", secret = "YS1rZXktb2YtcGFzc2VzLWZvci10cnlpbmctaXQtb3U"}]'
    # Signs QR codes and receipts.
    USHER_RECEIPT__KEYS: '[{id = "compose-receipts", secret = "cmVjZWlwdC1rZXktZm9yLXRyeWluZy11c2hlci1vdXQ"}]'
    # To protect a site, add USHER_GATE__SITES (docs/integrate/gate.md).
    USHER_GATE__ROOM_URL: http://127.0.0.1:${DEMO_HTTP_PORT:-8080}
    # For sign-in, add USHER_CLAIMS__ISSUERS (docs/integrate/claims.md). "true" then shows members their tickets.
    USHER_CLAIMS__MEMBER_TICKETS: "false"
    # To send webhooks, add USHER_WEBHOOKS__RECEIVERS with an https URL (docs/integrate/webhooks.md).

services:
  migrate:
    <<: *usher
    # Builds on every `up`, which would otherwise run an earlier checkout's image. An unchanged checkout is cached.
    pull_policy: build
    build:
      context: ..
      args:
        # The production profile, `dist`, takes several minutes longer to build.
        PROFILE: release
    command: migrate
    depends_on:
      kafka: {condition: service_healthy}
      postgres: {condition: service_healthy}

  command:
    <<: *usher
    command: command --sample
    environment:
      <<: *settings
      USHER_HTTP__ADVERTISE: http://command:8080
      # Sales resume this soon after a crash. KAFKA_GROUP_MIN_SESSION_TIMEOUT_MS allows it.
      USHER_KAFKA__SESSION_TIMEOUT_MS: "1500"
    # Leaves time to hand partitions over to other instances.
    stop_grace_period: 30s
    depends_on: &migrated
      migrate: {condition: service_completed_successfully}
      redis: {condition: service_healthy}

  projector:
    <<: *usher
    command: projector
    depends_on: *migrated

  query:
    <<: *usher
    command: query
    depends_on: *migrated

  proxy:
    image: caddy:2.8-alpine
    ports: ["127.0.0.1:${DEMO_HTTP_PORT:-8080}:8080"]
    volumes: ["./Caddyfile:/etc/caddy/Caddyfile:ro"]
    # Each visitor and each event stream takes a file, and Docker's default can be as low as 1,024.
    ulimits: {nofile: 65536}
    depends_on: [command, query]

  kafka:
    image: apache/kafka:4.4.0
    ports: ["127.0.0.1:${DEMO_KAFKA_PORT:-9092}:9092"]
    environment:
      KAFKA_HEAP_OPTS: -Xmx512m
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_NODE_ID: "1"
      # The image formats its storage with static voters.
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093
      KAFKA_LISTENERS: BROKER://0.0.0.0:19092,HOST://0.0.0.0:9092,CONTROLLER://localhost:9093
      KAFKA_ADVERTISED_LISTENERS: BROKER://kafka:19092,HOST://127.0.0.1:${DEMO_KAFKA_PORT:-9092}
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: BROKER:PLAINTEXT,HOST:PLAINTEXT,CONTROLLER:PLAINTEXT
      KAFKA_INTER_BROKER_LISTENER_NAME: BROKER
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LOG_DIRS: /var/lib/kafka/data
      KAFKA_BROKER_SESSION_TIMEOUT_MS: "3000"
      KAFKA_BROKER_HEARTBEAT_INTERVAL_MS: "500"
      # Fits a 16 MiB record plus its batch overhead, key and headers.
      KAFKA_MESSAGE_MAX_BYTES: "17825792"
      KAFKA_REPLICA_FETCH_MAX_BYTES: "17825792"
      KAFKA_AUTO_CREATE_TOPICS_ENABLE: "false"
      KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE: "false"
      KAFKA_DEFAULT_REPLICATION_FACTOR: "1"
      KAFKA_MIN_INSYNC_REPLICAS: "1"
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: "1"
      KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS: "4"
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: "1"
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: "1"
      KAFKA_TRANSACTION_STATE_LOG_NUM_PARTITIONS: "4"
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR: "1"
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR: "1"
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_NUM_PARTITIONS: "4"
      KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: "0"
      KAFKA_GROUP_MIN_SESSION_TIMEOUT_MS: "1000"
      KAFKA_LOG_CLEANER_DEDUPE_BUFFER_SIZE: "16777216"
    volumes: ["kafka:/var/lib/kafka/data"]
    healthcheck:
      test: /opt/kafka/bin/kafka-broker-api-versions.sh --bootstrap-server localhost:19092
      interval: 5s
      timeout: 10s
      retries: 12

  redis:
    image: redis:7.2.5-bookworm
    command: redis-server --appendonly yes --appendfsync everysec --save ""
    ports: ["127.0.0.1:${DEMO_REDIS_PORT:-6379}:6379"]
    volumes: ["redis:/data"]
    healthcheck:
      test: redis-cli ping | grep -q PONG
      interval: 2s
      timeout: 5s
      retries: 30

  postgres:
    image: postgres:15.13-bookworm
    command: postgres -c max_connections=200
    ports: ["127.0.0.1:${DEMO_POSTGRES_PORT:-5432}:5432"]
    environment:
      POSTGRES_USER: usher
      POSTGRES_PASSWORD: usher
      POSTGRES_DB: usher
      POSTGRES_INITDB_ARGS: --auth=scram-sha-256 --encoding=UTF8 --locale=C.UTF-8
    volumes: ["postgres:/var/lib/postgresql/data"]
    healthcheck:
      # Checks over TCP, because the image's temporary server listens only on a Unix socket during initialisation.
      test: pg_isready --quiet --host 127.0.0.1 --username usher --dbname usher
      interval: 2s
      timeout: 5s
      retries: 30

volumes:
  kafka:
  redis:
  postgres:
