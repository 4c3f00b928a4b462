# Adds Prometheus and Grafana to compose.yaml, with the same alerts and dashboards as in production:
#
#   docker compose -f compose/compose.yaml -f compose/observe.yaml up
#
# Prometheus is at http://127.0.0.1:9090, Grafana at http://127.0.0.1:3000. Any local user can open them.
services:
  migrate:
    command: migrate --analyst

  # Grafana reads the analytics views as usher_analyst, which has no password at first.
  analyst-password:
    image: postgres:15.13-bookworm
    command: [psql, "postgres://usher:usher@postgres:5432/usher", -c, "ALTER ROLE usher_analyst PASSWORD 'analyst'"]
    depends_on:
      migrate: { condition: service_completed_successfully }

  prometheus:
    image: prom/prometheus:v3.13.7
    ports: ["127.0.0.1:${DEMO_PROMETHEUS_PORT:-9090}:9090"]
    extra_hosts: ["host.docker.internal:host-gateway"]
    volumes: ["./prometheus:/etc/prometheus:ro"]

  grafana:
    image: grafana/grafana:13.4.1
    ports: ["127.0.0.1:${DEMO_GRAFANA_PORT:-3000}:3000"]
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_DISABLE_LOGIN_FORM: "true"
    volumes:
      - ./grafana/provisioning:/etc/grafana/provisioning:ro
      - ./grafana/dashboards:/dashboards:ro

  redis-exporter:
    image: oliver006/redis_exporter:v1.74.0
    environment: { REDIS_ADDR: "redis://redis:6379" }

  postgres-exporter:
    image: quay.io/prometheuscommunity/postgres-exporter:v0.17.1
    environment: { DATA_SOURCE_NAME: "postgresql://usher:usher@postgres:5432/usher?sslmode=disable" }
