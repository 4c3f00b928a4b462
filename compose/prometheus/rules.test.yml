# Checks that each alert fires when it should, and not earlier. Run with `promtool test rules rules.test.yml`.
rule_files: [rules.yml]
evaluation_interval: 1m

tests:
  - name: a view that stands still wakes somebody, and one that moves does not
    interval: 1m
    input_series:
      - series: usher_projection_still_seconds{projection="queue", partition="1"}
        values: "0 30 90 150 210 0"
      - series: usher_projection_still_seconds{projection="booking", partition="1"}
        values: "0 5 2 0 3 1"
    alert_rule_test:
      - eval_time: 2m
        alertname: ViewStandsStill
      - eval_time: 3m
        alertname: ViewStandsStill
        exp_alerts:
          - exp_labels: { severity: page, projection: queue }
            exp_annotations:
              summary: "The view queue has pending records but has been stalled for a minute"
              do: "Visitors see outdated data. The projector's /health/ready names the cause."
      - eval_time: 5m
        alertname: ViewStandsStill

  - name: a stalled partition and a blocked publisher alert, but an ordinary failover does not
    interval: 1m
    input_series:
      - series: usher_partition_stalled_seconds{partition="1"}
        values: "0 20 0 45+60x6"
      - series: usher_events_blocked
        values: "0 1 0 1x6"
    promql_expr_test:
      - expr: count(ALERTS{alertstate="firing"}) or vector(0)
        eval_time: 1m
        exp_samples: [{ labels: "{}", value: 0 }]
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples: [{ labels: '{alertname="PartitionStalled"}', value: 1 }]
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - { labels: '{alertname="PartitionStalled"}', value: 1 }
          - { labels: '{alertname="EventsBlocked"}', value: 1 }

  - name: a short rush is no reason, five minutes behind the log are one
    interval: 1m
    input_series:
      - series: usher_projection_lag{projection="queue", partition="1"}
        values: "20000 20000 0 20000x6"
    promql_expr_test:
      - expr: count(ALERTS{alertname="ViewBehind", alertstate="firing"}) or vector(0)
        eval_time: 7m
        exp_samples: [{ labels: "{}", value: 0 }]
      - expr: count(ALERTS{alertname="ViewBehind", alertstate="firing"}) or vector(0)
        eval_time: 8m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: a deferred view has five minutes to catch up, and does not excuse another partition
    interval: 1m
    input_series:
      - series: usher_projection_lag{projection="history", partition="1"}
        values: "900000x9"
      - series: usher_projection_deferred{projection="history", partition="1"}
        values: "1 1 1 0x6"
      - series: usher_projection_lag{projection="analytics", partition="2"}
        values: "900000x9"
      - series: usher_projection_deferred{projection="analytics", partition="1"}
        values: "1x9"
    promql_expr_test:
      - expr: count by (projection) (ALERTS{alertname="ViewBehind", alertstate="firing"})
        eval_time: 7m
        exp_samples: [{ labels: '{projection="analytics"}', value: 1 }]
      - expr: count(ALERTS{alertname="ViewBehind", alertstate="firing"})
        eval_time: 8m
        exp_samples: [{ labels: "{}", value: 2 }]

  - name: a dead letter, a dead webhook, a late beacon, a full mailbox and an endangered log are told
    interval: 1m
    input_series:
      - series: usher_projection_stopped{projection="booking", partition="3"}
        values: "0 1x9"
      - series: usher_webhooks_dead_total{receiver="shop"}
        values: "0 1x9"
      - series: usher_webhooks_oldest_pending_seconds{receiver="shop"}
        values: "100+60x9"
      - series: usher_webhooks_oldest_pending_seconds{receiver="slow"}
        values: "590x9"
      - series: usher_webhooks_recently_dead{receiver="new"}
        values: "1x9"
      - series: usher_beacons_overdue
        values: "0 1x9"
      - series: usher_mailbox_full_total
        values: "0+1000x9"
      - series: usher_problems_total{type="log-endangered"}
        values: "0+10x9"
      - series: usher_problems_total{type="internal"}
        values: "0+10x9"
      - series: usher_problems_total{type="not-found"}
        values: "0+1000x9"
      - series: up{job="usher", instance="query:8080"}
        values: "1 0x9"
      - series: usher_http_request_seconds_bucket{method="PUT", le="1"}
        values: "0+50x12"
      - series: usher_http_request_seconds_bucket{method="PUT", le="5"}
        values: "0+100x12"
      - series: usher_http_request_seconds_bucket{method="PUT", le="+Inf"}
        values: "0+100x12"
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples:
          - { labels: '{alertname="UsherIsAway"}', value: 1 }
          - { labels: '{alertname="ProjectionStopped"}', value: 1 }
          - { labels: '{alertname="WebhooksFailing"}', value: 1 }
          - { labels: '{alertname="WebhooksDead"}', value: 2 }
          - { labels: '{alertname="DrawWaits"}', value: 1 }
          - { labels: '{alertname="CommandsRefused"}', value: 1 }
          - { labels: '{alertname="LogEndangered"}', value: 1 }
          - { labels: '{alertname="Errors"}', value: 1 }
          - { labels: '{alertname="AnswersSlow"}', value: 1 }

  - name: servers that are nearly full are told of, and one without a limit is not
    interval: 1m
    input_series:
      - series: redis_memory_used_bytes{instance="full"}
        values: "90x9"
      - series: redis_memory_max_bytes{instance="full"}
        values: "100x9"
      - series: redis_memory_used_bytes{instance="unlimited"}
        values: "90x9"
      - series: redis_memory_max_bytes{instance="unlimited"}
        values: "0x9"
      - series: pg_stat_database_numbackends{datname="usher"}
        values: "90x9"
      - series: pg_settings_max_connections
        values: "100x9"
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples:
          - { labels: '{alertname="RedisFull"}', value: 1 }
          - { labels: '{alertname="PostgresFull"}', value: 1 }

  - name: cut-off visitors, unreachable owners and wrong clocks alert, but a short absence from the group does not
    interval: 1m
    input_series:
      - series: usher_visitors_cut_off
        values: "0 0 0 0 1"
      - series: usher_owner_unreachable_seconds{owner="http://10.0.0.7:8081"}
        values: "0 0 0 0 20"
      - series: usher_writer_outside_group
        values: "0 1 0 1 1"
      - series: usher_clock_steps_total
        values: "0 0 1 1 1"
      - series: usher_visitors_missing
        values: "0 0 0 0 180"
      - series: usher_clock_skew_seconds
        values: "1 2 4 0 0"
      - series: usher_log_lines_dropped_total
        values: "0 0 9 9 9"
      - series: usher_log_ahead_seconds
        values: "0 0 0 0 32400"
    promql_expr_test:
      - expr: count(ALERTS{alertstate="firing"}) or vector(0)
        eval_time: 1m
        exp_samples: [{ labels: "{}", value: 0 }]
      - expr: count by (alertname, owner) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - { labels: '{alertname="VisitorsCutOff"}', value: 1 }
          - { labels: '{alertname="OwnerUnreachable", owner="http://10.0.0.7:8081"}', value: 1 }
          - { labels: '{alertname="WriterOutsideGroup"}', value: 1 }
          - { labels: '{alertname="ClockStepped"}', value: 1 }
          - { labels: '{alertname="LogAhead"}', value: 1 }
          - { labels: '{alertname="VisitorsMissing"}', value: 1 }
          - { labels: '{alertname="ClockSkewed"}', value: 1 }
          - { labels: '{alertname="LogLinesDropped"}', value: 1 }
