# Alerts, each with the first step to take. infra/modules/datadog/monitors.tf defines the same ones for Datadog. Alerts
# with `severity: page` page the on-call engineer.
groups:
  - name: usher
    rules:
      - alert: UsherIsAway
        expr: up{job="usher"} == 0
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} is not responding"
          do: "Check that the process is running, and read the end of its log."
      - alert: PartitionStalled
        expr: max by (partition) (usher_partition_stalled_seconds) > 30
        labels: { severity: page }
        annotations:
          summary: "No command has succeeded in partition {{ $labels.partition }} for 30 seconds"
          do: "Its sales have stopped. Read /health/ready of every `command`, and check Kafka."
      - alert: VisitorsCutOff
        expr: max(usher_visitors_cut_off) > 0
        labels: { severity: page }
        annotations:
          summary: "Waiting visitors have fallen silent"
          do: "They have left, or cannot reach usher: try the public address. Their turns and holds are kept for ten minutes at most."
      - alert: OwnerUnreachable
        expr: max by (owner) (usher_owner_unreachable_seconds) > 0
        labels: { severity: page }
        annotations:
          summary: "The `command` at {{ $labels.owner }} does not respond to its peers"
          do: "Check the network and its `http.advertise`, or stop it so that another instance takes over."
      - alert: WriterOutsideGroup
        expr: usher_writer_outside_group > 0
        for: 1m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} has given way, or cannot reach the writers' group"
          do: "Its /health/ready names the cause."
      - alert: ClockStepped
        expr: increase(usher_clock_steps_total[10m]) > 0
        labels: { severity: page }
        annotations:
          summary: "The clock of {{ $labels.instance }} has jumped"
          do: "Check its time synchronisation. usher follows the new time after ten seconds, or five minutes for a large step."
      - alert: VisitorsMissing
        expr: max(usher_visitors_missing) > 0
        labels: { severity: ticket }
        annotations:
          summary: "Most of a queue has stopped sending heartbeats"
          do: "/health/ready names the opening. Deadlines keep running, so pause it if they cannot reach usher."
      - alert: ClockSkewed
        expr: max_over_time(usher_clock_skew_seconds[10m]) > 2
        labels: { severity: ticket }
        annotations:
          summary: "The clocks of a `command` and a broker differ"
          do: "Check time synchronisation on both. Above ten seconds, a restart can stop sales."
      - alert: LogLinesDropped
        expr: increase(usher_log_lines_dropped_total[10m]) > 0
        labels: { severity: ticket }
        annotations:
          summary: "An instance has dropped log lines"
          do: "Check the program that reads its standard error, and the disk that stores the log. Sales are not affected."
      - alert: LogAhead
        expr: max(usher_log_ahead_seconds) > 0
        labels: { severity: page }
        annotations:
          summary: "The log has records from the future"
          do: "A clock is or was wrong, and admissions may have stopped. See docs/operate/clock.md."
      - alert: ViewStandsStill
        expr: max by (projection) (usher_projection_still_seconds) > 60
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "The view {{ $labels.projection }} has pending records but has been stalled for a minute"
          do: "Visitors see outdated data. The projector's /health/ready names the cause."
      # A deferred view is behind on purpose. If its store stops responding, ViewStandsStill fires.
      - alert: ViewBehind
        expr: max by (projection) (usher_projection_lag unless usher_projection_deferred == 1) > 10000
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "The view {{ $labels.projection }} is more than 10,000 records behind the log"
          do: "Check the load on Postgres and Redis."
      - alert: RuleBroken
        expr: sum by (rule) (usher_rules_broken_total) > 0
        labels: { severity: page }
        annotations:
          summary: "The audit found a rule violation: {{ $labels.rule }}"
          do: "`usher audit report` shows who was affected. Pause the opening if violations continue."
      - alert: ProjectionStopped
        expr: max by (projection, partition) (usher_projection_stopped) > 0
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.projection }} of partition {{ $labels.partition }} stopped at a record that it cannot apply"
          do: "`usher projector inspect` shows the record and the error. Continue with `resume` or `skip`."
      - alert: WebhooksFailing
        expr: max by (receiver) (usher_webhooks_oldest_pending_seconds) > 600
        labels: { severity: page }
        annotations:
          summary: "A webhook for {{ $labels.receiver }} has been undelivered for ten minutes"
          do: "The projector's log names the error."
      # increase() misses a receiver's first dead letter, because the counter's series starts at that point. The gauge
      # catches it, but `serve` exports only the counter.
      - alert: WebhooksDead
        expr: max by (receiver) (usher_webhooks_recently_dead > 0 or increase(usher_webhooks_dead_total[15m]) > 0)
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.receiver }} has webhooks in the dead-letter list"
          do: "Fix the receiver, and resend them (docs/integrate/webhooks.md)."
      - alert: WebhookReceiverGone
        expr: max by (receiver) (usher_webhooks_gone) > 0
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.receiver }} responded with 410 Gone"
          do: "Ask the shop. Then remove the receiver from webhooks.receivers, or update its URL."
      - alert: EventsBlocked
        expr: max(usher_events_blocked) > 0
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "Public events have not been published for five minutes"
          do: "`events` in the projector's /health/ready names the cause and the remedy."
      - alert: DrawWaits
        expr: max(usher_beacons_overdue) > 0
        for: 2m
        labels: { severity: page }
        annotations:
          summary: "A draw is waiting for an overdue beacon round"
          do: "Submit the round with PUT .../beacon (docs/audit/draw.md)."
      - alert: CommandsRefused
        expr: sum(increase(usher_mailbox_full_total[5m])) > 1000
        labels: { severity: page }
        annotations:
          summary: "A partition is overloaded and rejects commands"
          do: "Clients get 503 and retry. Limit joins (limits.joins_per_opening_per_second), or admit fewer at a time."
      - alert: LogEndangered
        expr: sum(increase(usher_problems_total{type="log-endangered"}[5m])) > 0
        labels: { severity: page }
        annotations:
          summary: "Commands are refused because Kafka has lost records, or the topic's settings allow their deletion"
          do: "/health/ready of `command` says which. Run `usher projector lost-records` or `usher migrate --repair`."
      - alert: Errors
        expr: sum(increase(usher_problems_total{type="internal"}[5m])) > 10
        labels: { severity: page }
        annotations:
          summary: "usher responds with server errors"
          do: "This is a bug. The log has each error with its request id."
      - alert: AnswersSlow
        expr: histogram_quantile(0.99, sum by (le) (rate(usher_http_request_seconds_bucket{method="PUT"}[5m]))) > 1
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "The p99 command latency is above one second"
          do: "Check the latency by route, Kafka, and CPU usage."
      - alert: RedisFull
        expr: redis_memory_used_bytes / (redis_memory_max_bytes > 0) > 0.8
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "Redis is 80 % full"
          do: "At 100 % it refuses writes, and the queue view stalls. Give it more memory."
      - alert: PostgresFull
        expr: sum(pg_stat_database_numbackends) / max(pg_settings_max_connections) > 0.8
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "80 % of Postgres's connections are in use"
          do: "Lower the roles' postgres.max_connections, or raise the server's limit."
