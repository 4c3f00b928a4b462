# Scrapes the roles that compose/compose.yaml runs. The alert RuleBroken needs `usher audit watch`: run it, and add it as
# a target.
#
# To scrape `usher serve` on the host, replace the three targets with host.docker.internal:8080. On Linux, containers
# cannot reach the host's 127.0.0.1, so `serve` must listen on Docker's bridge, usually with `--listen 172.17.0.1:8080`.
# `serve` has no metrics for the alert WebhooksFailing.
global:
  scrape_interval: 5s
  evaluation_interval: 5s

rule_files: [rules.yml]

scrape_configs:
  - job_name: usher
    static_configs:
      - targets: ["command:8080"]
        labels: { role: command }
      - targets: ["query:8080"]
        labels: { role: query }
      - targets: ["projector:8080"]
        labels: { role: projector }
  - job_name: redis
    static_configs:
      - targets: ["redis-exporter:9121"]
  - job_name: postgres
    static_configs:
      - targets: ["postgres-exporter:9187"]
