# Alerts, each with the first step to take. compose/prometheus/rules.yml defines the same ones for Prometheus.

locals {
  # Every environment but dev, so that the monitors also cover the standby after a failover.
  env      = "env:usher-*,!env:usher-dev"
  cluster  = "clustername:usher-*,!clustername:usher-dev"
  kafka    = "cluster_name:usher-*,!cluster_name:usher-dev"
  redis    = "replication_group:usher-*,!replication_group:usher-dev"
  postgres = "dbinstanceidentifier:usher-*,!dbinstanceidentifier:usher-dev"

  # `above` or `below` is the alert threshold. `page` pages the on-call engineer.
  monitors = {
    load-balancer-errors = {
      page  = true
      query = "sum(last_5m):sum:aws.applicationelb.httpcode_elb_5xx{name:usher-*,!name:usher-dev}.as_count()"
      above = 30
      text  = "The load balancer itself responds with 5xx: no instance is registered, or instances do not respond."
    }
    queue-stalled = {
      page    = true
      query   = "min(last_3m):max:usher.queues_stalled{${local.env}}"
      above   = 0
      no_data = true
      text    = "Visitors are waiting but nobody was admitted for five minutes, or a draw is overdue. No data means that the public address does not respond."
    }
    partition-stalled = {
      page  = true
      query = "max(last_1m):max:usher.partition_stalled_seconds{${local.env}} by {partition}"
      above = 30
      text  = "No command has succeeded in a partition for 30 seconds, so its sales have stopped. Read /health/ready of every `command`, and check Kafka."
    }
    visitors-cut-off = {
      page  = true
      query = "max(last_1m):max:usher.visitors_cut_off{${local.env}}"
      above = 0
      text  = "Waiting visitors have fallen silent. They have left, or cannot reach usher: try the public address. Their turns and holds are kept for ten minutes at most."
    }
    owner-unreachable = {
      page  = true
      query = "max(last_1m):max:usher.owner_unreachable_seconds{${local.env}} by {owner}"
      above = 0
      text  = "The `command` at {{owner.name}} does not respond to its peers. Check the network and its `http.advertise`, or stop it so that another instance takes over."
    }
    writer-outside-group = {
      page  = false
      query = "min(last_1m):max:usher.writer_outside_group{${local.env}}"
      above = 0
      text  = "An instance has given way, or cannot reach the writers' group. Its /health/ready names the cause."
    }
    clock-stepped = {
      page  = true
      query = "sum(last_10m):sum:usher.clock_steps.count{${local.env}}.as_count()"
      above = 0
      text  = "The clock of an instance has jumped. Check its time synchronisation. usher follows the new time after ten seconds, or five minutes for a large step."
    }
    visitors-missing = {
      page  = false
      query = "max(last_1m):max:usher.visitors_missing{${local.env}}"
      above = 0
      text  = "Most of a queue has stopped sending heartbeats. /health/ready names the opening. Deadlines keep running, so pause it if they cannot reach usher."
    }
    clock-skewed = {
      page  = false
      query = "max(last_10m):max:usher.clock_skew_seconds{${local.env}}"
      above = 2
      text  = "The clocks of a `command` and a broker differ. Check time synchronisation on both. Above ten seconds, a restart can stop sales."
    }
    log-lines-dropped = {
      page  = false
      query = "sum(last_10m):sum:usher.log_lines_dropped.count{${local.env}}.as_count()"
      above = 0
      text  = "An instance has dropped log lines. Check the program that reads its standard error, and the disk that stores the log. Sales are not affected."
    }
    log-ahead = {
      page  = true
      query = "max(last_1m):max:usher.log_ahead_seconds{${local.env}}"
      above = 0
      text  = "The log has records from the future. A clock is or was wrong, and admissions may have stopped. See docs/operate/clock.md."
    }
    view-stands-still = {
      page  = true
      query = "min(last_2m):max:usher.projection_still_seconds{${local.env}} by {projection}"
      above = 60
      text  = "A view has pending records but has been stalled for a minute, so visitors see outdated data. The projector's /health/ready names the cause."
    }
    view-behind = {
      page  = false
      query = "min(last_5m):max:usher.projection_lag{${local.env}} by {projection,partition} * (1 - max:usher.projection_deferred{${local.env}} by {projection,partition})"
      above = 10000
      text  = "A view is more than 10,000 records behind the log, for five minutes, and is not deferred for a stampede. Check the load on Postgres and Redis."
    }
    rule-broken = {
      page  = true
      query = "sum(last_5m):sum:usher.rules_broken.count{${local.env}} by {rule}.as_count()"
      above = 0
      text  = "The audit found a rule violation. `usher audit report` shows who was affected. Pause the opening if violations continue."
    }
    projection-stopped = {
      page  = true
      query = "max(last_5m):max:usher.projection_stopped{${local.env}} by {projection,partition}"
      above = 0
      text  = "A projection stopped at a record that it cannot apply. `usher projector inspect` shows the record and the error. Continue with `resume` or `skip`."
    }
    webhooks-failing = {
      page  = true
      query = "min(last_2m):max:usher.webhooks_oldest_pending_seconds{${local.env}} by {receiver}"
      above = 600
      text  = "A webhook has been undelivered for ten minutes. The projector's log names the error."
    }
    webhooks-dead = {
      page  = false
      query = "max(last_5m):max:usher.webhooks_recently_dead{${local.env}} by {receiver}"
      above = 0
      text  = "A webhook became a dead letter in the last 15 minutes. Fix the receiver and resend it (docs/integrate/webhooks.md)."
    }
    events-blocked = {
      page  = false
      query = "min(last_5m):max:usher.events_blocked{${local.env}}"
      above = 0
      text  = "Public events have not been published for five minutes. `events` in the projector's /health/ready names the cause and the remedy."
    }
    draw-waits = {
      page  = true
      query = "min(last_2m):max:usher.beacons_overdue{${local.env}}"
      above = 0
      text  = "A draw is waiting for an overdue beacon round. Submit the round with PUT .../beacon (docs/audit/draw.md)."
    }
    commands-refused = {
      page  = true
      query = "sum(last_5m):sum:usher.mailbox_full.count{${local.env}}.as_count()"
      above = 1000
      text  = "A partition is overloaded, so clients get 503 and retry. Limit joins (limits.joins_per_opening_per_second), or admit fewer at a time."
    }
    log-endangered = {
      page  = true
      query = "sum(last_5m):sum:usher.problems.count{${local.env},type:log-endangered}.as_count()"
      above = 0
      text  = "Commands are refused because Kafka has lost records, or the topic's settings allow their deletion. /health/ready of `command` says which. Run `usher projector lost-records` or `usher migrate --repair`."
    }
    errors = {
      page  = true
      query = "sum(last_5m):sum:usher.problems.count{${local.env},type:internal}.as_count()"
      above = 10
      text  = "usher responds with server errors, which is a bug. The log has each error with its request id."
    }
    answers-slow = {
      page  = false
      query = "percentile(last_5m):p99:usher.http_request_seconds{${local.env},method:put}"
      above = 1
      text  = "The p99 command latency is above one second. Check the latency by route, Kafka, and CPU usage."
    }
    processor = {
      page  = false
      query = "avg(last_5m):avg:aws.ecs.service.cpuutilization{${local.cluster}} by {servicename}"
      above = 80
      text  = "A service uses 80 % of its CPU. Check whether autoscaling has reached most_instances."
    }
    memory = {
      page  = true
      query = "avg(last_5m):max:aws.ecs.service.memory_utilization.maximum{${local.cluster}} by {servicename}"
      above = 85
      text  = "An instance uses 85 % of its memory, and is killed at 100 %. Give it more (sizes)."
    }
    kafka-copies = {
      page  = true
      query = "min(last_10m):sum:aws.kafka.under_replicated_partitions{${local.kafka}}"
      above = 0
      text  = "Partitions have been under-replicated for ten minutes. Losing another broker stops all commands."
    }
    kafka-disk = {
      page  = true
      query = "avg(last_15m):max:aws.kafka.kafka_data_logs_disk_used{${local.kafka}}"
      above = 80
      text  = "A broker's disk is 80 % full. Check whether its autoscaling has reached storage_max_gb."
    }
    redis-memory = {
      page  = true
      query = "avg(last_5m):max:aws.elasticache.database_memory_usage_percentage{${local.redis}}"
      above = 80
      text  = "Redis is 80 % full. At 100 % it refuses writes, and the queue view stalls. Choose a larger node_type."
    }
    postgres-disk = {
      page  = true
      query = "min(last_15m):min:aws.rds.free_storage_space{${local.postgres}}"
      below = 2147483648
      text  = "Postgres has less than 2 GiB left."
    }
    certificate-age = {
      page  = false
      query = "min(last_1d):min:aws.certificatemanager.days_to_expiry{*} by {certificatearn}"
      below = 30
      text  = "A certificate expires within a month and was not renewed. Check that its validation record is still in the DNS zone."
    }
    function-errors = {
      page  = false
      query = "sum(last_1h):sum:aws.lambda.errors{functionname:usher-*,!functionname:usher-dev-*} by {functionname}.as_count()"
      above = 0
      text  = "A Lambda function fails: secret rotation, scaling, monitoring or log forwarding. Its log gives the cause."
    }
  }
}

resource "datadog_monitor" "this" {
  for_each = { for name, it in local.monitors : name => it if var.percentiles || !startswith(it.query, "percentile") }
  name     = "${var.name}: ${replace(each.key, "-", " ")}"
  type     = startswith(each.value.query, "percentile") ? "query alert" : "metric alert"
  query    = try("${each.value.query} > ${each.value.above}", "${each.value.query} < ${each.value.below}")
  message  = "${each.value.text} @slack-${var.slack.account}-${local.slack_channel}${each.value.page ? join("", [for who in var.on_call : " @${who}"]) : ""}"
  priority = each.value.page ? 1 : 3
  tags     = ["env:${var.name}", "service:usher"]

  monitor_thresholds {
    critical = try(each.value.above, each.value.below)
  }
  # Datadog polls CloudWatch every ten minutes, so the latest minutes of an `aws.` metric are always empty.
  evaluation_delay = strcontains(each.value.query, ":aws.") ? 900 : null
  # Most metrics are reported only when there is activity, so missing data does not alert by default.
  notify_no_data      = try(each.value.no_data, false)
  no_data_timeframe   = try(each.value.no_data, false) ? 6 : null
  require_full_window = false
  include_tags        = true
}

moved {
  from = datadog_monitor.this["secrets-age"]
  to   = datadog_monitor.this["function-errors"]
}
