"""Each documented alarm exists and notifies somebody. tests/running triggers the alarms on usher's own metrics."""

import json
import re
from typing import Any

import pytest

from applied import root
from workspace import INFRA, shared_workspace

ROLES = ("command", "query", "projector", "watch")
# For each alarm: its condition, whether missing data raises it, and a substring that identifies what it monitors.
ALARMS = {
    **{f"{it}-unhealthy": ("Minimum AWS/ApplicationELB/UnHealthyHostCount > 0", False, f"group/{it}/") for it in ROLES},
    **{f"{it}-down": ("Maximum AWS/ApplicationELB/HealthyHostCount < 1", True, f"group/{it}/") for it in ROLES},
    **{
        f"{it}-cpu": ("Average AWS/ECS/CPUUtilization > 80", True, f'"usher-prod", "ServiceName": "{it}"')
        for it in ROLES
    },
    **{
        f"redis-memory-{it}": (
            "Maximum AWS/ElastiCache/DatabaseMemoryUsagePercentage > 80",
            False,
            f'"usher-prod-00{it}"',
        )
        for it in (1, 2)
    },
    **{
        f"{it}-errors": ("Sum AWS/Lambda/Errors > 0", False, f'"FunctionName": "usher-prod-{it}"')
        for it in ("ahead", "monitor", "rotation", "server-logs")
    },
    **{f"{it}-memory": ("Maximum AWS/ECS/MemoryUtilization > 85", False, f'"ServiceName": "{it}"') for it in ROLES},
    **{
        f"kafka-{name}-{broker}": (condition, False, f'"Broker ID": "{broker}"')
        for broker in (1, 2, 3)
        for name, condition in {
            "cpu": "Average AWS/Kafka/CpuUser > 60",
            "disk": "Maximum AWS/Kafka/KafkaDataLogsDiskUsed > 80",
            "replicas": "Maximum AWS/Kafka/UnderMinIsrPartitionCount > 0",
        }.items()
    },
    "kafka-offline": ("Maximum AWS/Kafka/OfflinePartitionsCount > 0", False, '"usher-prod"'),
    "postgres-cpu": ("Average AWS/RDS/CPUUtilization > 80", False, '"usher-prod"'),
    "postgres-connections": ("Maximum AWS/RDS/DatabaseConnections > 648", False, '"usher-prod"'),
    "postgres-memory": (f"Minimum AWS/RDS/FreeableMemory < {8 * 2**30 // 20}", False, '"usher-prod"'),
    "postgres-disk": (f"Minimum AWS/RDS/FreeStorageSpace < {5 * 2**30}", False, '"usher-prod"'),
    "load-balancer-errors": ("Sum AWS/ApplicationELB/HTTPCode_ELB_5XX_Count > 10", False, '"LoadBalancer": "app/'),
    "line-stands-still": ("Maximum usher/LinesThatStandStill > 0", True, '"usher-prod"'),
    "projection-stopped": ("Maximum usher/ProjectionStopped > 0", False, '"usher-prod"'),
    "projection-stalled": ("Maximum usher/ProjectionStalledSeconds > 60", False, '"usher-prod"'),
    "webhooks-failing": ("Maximum usher/OldestWebhookSeconds > 600", False, '"usher-prod"'),
    "webhooks-dead": ("Maximum usher/DeadWebhooks > 0", False, '"usher-prod"'),
    "datadog-agent-stopped": ("Maximum usher/StoppedDatadogAgents > 0", False, '"usher-prod"'),
    "backup-away": ("Sum AWS/EFS/ClientConnections < 1", True, '"FileSystemId": "fs-'),
    "backup-failed": ("Sum usher/usher-prod-backup-failed >= 1", False, ""),
}
OPERATORS = {"GreaterThanThreshold": ">", "GreaterThanOrEqualToThreshold": ">=", "LessThanThreshold": "<"}
# Datadog's monitors: the metric, the condition, and whether they page.
MONITORS = {
    "load balancer errors": ("httpcode_elb_5xx", "> 30", True),
    "queue stalled": ("queues_stalled", "> 0", True),
    "partition stalled": ("partition_stalled_seconds", "> 30", True),
    "visitors cut off": ("visitors_cut_off", "> 0", True),
    "owner unreachable": ("owner_unreachable_seconds", "> 0", True),
    "writer outside group": ("writer_outside_group", "> 0", False),
    "clock stepped": ("clock_steps", "> 0", True),
    "visitors missing": ("visitors_missing", "> 0", False),
    "clock skewed": ("clock_skew_seconds", "> 2", False),
    "log lines dropped": ("log_lines_dropped", "> 0", False),
    "log ahead": ("log_ahead_seconds", "> 0", True),
    "view stands still": ("projection_still_seconds", "> 60", True),
    "view behind": ("projection_lag", "> 10000", False),
    "rule broken": ("rules_broken", "> 0", True),
    "projection stopped": ("projection_stopped", "> 0", True),
    "webhooks failing": ("webhooks_oldest_pending_seconds", "> 600", True),
    "webhooks dead": ("webhooks_recently_dead", "> 0", False),
    "events blocked": ("events_blocked", "> 0", False),
    "draw waits": ("beacons_overdue", "> 0", True),
    "commands refused": ("mailbox_full", "> 1000", True),
    "log endangered": ("type:log-endangered", "> 0", True),
    "errors": ("type:internal", "> 10", True),
    "answers slow": ("http_request_seconds", "> 1", False),
    "processor": ("service.cpuutilization", "> 80", False),
    "memory": ("service.memory_utilization.maximum", "> 85", True),
    "kafka copies": ("under_replicated_partitions", "> 0", True),
    "kafka disk": ("kafka_data_logs_disk_used", "> 80", True),
    "postgres disk": ("free_storage_space", "< 2147483648", True),
    "certificate age": ("days_to_expiry", "< 30", False),
    "function errors": ("lambda.errors", "> 0", False),
    "redis memory": ("database_memory_usage_percentage", "> 80", True),
}


def alarms() -> dict[str, dict[str, Any]]:
    found = root("prod").by("alarm_name", "aws_cloudwatch_metric_alarm")
    return {name.removeprefix("usher-prod-"): it for name, it in found.items()}


@pytest.mark.parametrize("name", ALARMS)
def test_a_documented_alarm_watches_the_right_metric(name: str) -> None:
    alarm, (condition, fires_without_data, subject) = alarms()[name], ALARMS[name]
    metric, operator = f"{alarm['namespace']}/{alarm['metric_name']}", OPERATORS[alarm["comparison_operator"]]
    assert f"{alarm['statistic']} {metric} {operator} {alarm['threshold']}" == condition
    assert (alarm["treat_missing_data"] == "breaching") == fires_without_data
    assert subject in json.dumps(alarm["dimensions"])


@pytest.mark.parametrize(("name", "run"), [("prod", None), ("dr", "standby_has_no_cloudfront")])
def test_every_alarm_mails_within_five_minutes_and_again_when_it_ends(name: str, run: str | None) -> None:
    tf_state = root(name, run)
    topics = [it.values["arn"] for it in tf_state.all("aws_sns_topic")]
    mailed = [
        [it.values[key] for key in ("topic_arn", "protocol", "endpoint")]
        for it in tf_state.all("aws_sns_topic_subscription")
    ]
    assert mailed == [[topic, "email", "on-call@example.com"] for topic in topics]
    for it in tf_state.all("aws_cloudwatch_metric_alarm"):
        alarm = it.values
        assert alarm["actions_enabled"] is not False and alarm["alarm_actions"] == alarm["ok_actions"], it.address
        assert alarm["alarm_actions"] and set(alarm["alarm_actions"]) <= set(topics), it.address
        periods = [alarm["period"] or 0] + [one["period"] for query in alarm["metric_query"] for one in query["metric"]]
        assert max(periods) * (alarm["datapoints_to_alarm"] or alarm["evaluation_periods"]) <= 300, it.address
    errors = tf_state.one("aws_cloudwatch_log_metric_filter")
    assert errors["pattern"] == '{ $.level = "ERROR" }' and errors["log_group_name"].endswith("/follow")
    assert errors["metric_transformation"][0]["name"] in {it.values["metric_name"] for it in tf_state.all(it.type)}


def test_without_datadog_a_logged_rule_violation_raises_an_alarm() -> None:
    tf_state = root("dev")
    found = tf_state.within("module.monitor").one("aws_cloudwatch_log_metric_filter")
    logs = dict(tf_state.containers())["watch"]["logConfiguration"]["options"]
    assert found["log_group_name"] == logs["awslogs-group"]
    # The pattern is one quoted phrase, with which the log line begins.
    assert f'"{json.loads(found["pattern"])}: ' in (INFRA.parent / "tools/audit-cli/src/watch.rs").read_text()

    [metric] = found["metric_transformation"]
    alarm = tf_state.by("alarm_name", "aws_cloudwatch_metric_alarm")["usher-dev-rule-broken"]
    assert (alarm["namespace"], alarm["metric_name"]) == (metric["namespace"], metric["name"])
    assert (alarm["statistic"], alarm["comparison_operator"], alarm["threshold"]) == ("Sum", "GreaterThanThreshold", 0)
    assert (alarm["evaluation_periods"], alarm["treat_missing_data"]) == (1, "notBreaching")
    assert alarm["alarm_actions"] == [tf_state.within("module.alarms").one("aws_sns_topic")["arn"]]
    assert "rule-broken" not in alarms(), "with Datadog, the log group has no such lines"


def test_the_rollback_alarm_is_the_error_rate_of_commands_and_queries() -> None:
    alarm = alarms()["failed-requests"]
    queries = {it["id"]: it for it in alarm["metric_query"]}
    assert (alarm["comparison_operator"], alarm["threshold"]) == ("GreaterThanThreshold", 1)
    assert alarm["treat_missing_data"] == "notBreaching"
    assert [it["expression"] for it in queries.values() if it["return_data"]] == [
        "IF(asked > 100, 100 * failed / asked, 0)"
    ]
    for total, metric in {"failed": "HTTPCode_Target_5XX_Count", "asked": "RequestCount"}.items():
        parts = [queries[name]["metric"][0] for name in re.findall(r"FILL\((\w+)", queries[total]["expression"])]
        found = [(it["metric_name"], it["stat"], it["dimensions"]["TargetGroup"].split("/")[1]) for it in parts]
        assert found == [(metric, "Sum", "command"), (metric, "Sum", "query")]


def test_the_budget_warns_before_it_is_spent() -> None:
    budget = root("account").one("aws_budgets_budget")
    assert (budget["limit_amount"], budget["time_unit"]) == ("1500", "MONTHLY")
    assert {it["notification_type"] for it in budget["notification"]} == {"ACTUAL", "FORECASTED"}
    assert all(it["threshold"] <= 100 and it["subscriber_email_addresses"] for it in budget["notification"])


@pytest.fixture
def monitors() -> dict[str, dict[str, Any]]:
    if not shared_workspace().has_datadog:
        pytest.skip("Datadog's provider could not be downloaded")
    return {name.removeprefix("usher-prod: "): it for name, it in root("prod").by("name", "datadog_monitor").items()}


def test_datadog_monitors_notify_slack_and_have_the_listed_thresholds_and_paging(monitors: dict[str, Any]) -> None:
    assert len(monitors) == 31 and set(monitors) == set(MONITORS) and monitors["queue stalled"]["notify_no_data"]
    for name, monitor in monitors.items():
        assert "@slack-example-tickets" in monitor["message"]
        assert monitor["evaluation_delay"] == 900 if ":aws." in monitor["query"] else not monitor["evaluation_delay"]
        assert name == "certificate age" or re.search(r"\{\w+:usher-\*,!\w+:usher-dev", monitor["query"]), name
    for name, (metric, condition, pages) in MONITORS.items():
        query = monitors[name]["query"]
        assert (
            metric in query and query.endswith(f" {condition}") and ("@pagerduty" in monitors[name]["message"]) == pages
        )


@pytest.mark.usefixtures("monitors")
def test_the_slack_channel_is_registered_under_the_id_that_the_manual_imports() -> None:
    channel = root("prod").one("datadog_integration_slack_channel")
    assert (channel["account_name"], channel["channel_name"]) == ("example", "#tickets")

    [resource] = root("prod").all("datadog_integration_slack_channel")
    assert f"'{resource.address}' 'example:#tickets'" in (INFRA.parent / "docs/operate/aws/alerts.md").read_text()


def test_monitors_use_metrics_that_are_collected(monitors: dict[str, Any]) -> None:
    collected = set(json.loads((INFRA / "modules/services/metrics.json").read_text()))
    for role, settings in root("prod").within("module.services").settings():
        if role != "migrate":
            [checks] = dict(root("prod").containers())[role]["dockerLabels"].values()
            [instance] = json.loads(checks)["openmetrics"]["instances"]
            assert instance["openmetrics_endpoint"].endswith(
                f"{settings['USHER_HTTP__LISTEN'].rpartition(':')[2]}/metrics"
            )
            assert instance["metrics"] == [{f"usher_{name}": name for name in collected}]
    queries = [it["query"] for it in monitors.values()]
    queries += [it.values["dashboard"] for it in root("prod").all("datadog_dashboard_json")]
    assert {name for query in queries for name in re.findall(r"\busher\.([a-z_]+)", query)} - collected == {
        "queues_stalled"
    }
    percentiles = {name for it in monitors.values() for name in re.findall(r"p99:([\w.]+)", it["query"])}
    assert percentiles == {root("prod").one("datadog_metric_tag_configuration")["metric_name"]}
    metrics = root("prod").one("datadog_integration_aws_account")["metrics_config"]
    namespaces = {it.removeprefix("AWS/").lower() for it in metrics["namespace_filters"]["include_only"]}
    assert {name for query in queries for name in re.findall(r"\baws\.([a-z0-9]+)\.", query)} <= namespaces


@pytest.mark.usefixtures("monitors")
def test_only_datadogs_aws_account_may_read_metrics_and_data_store_logs_are_forwarded() -> None:
    [trust] = json.loads(root("prod").within("module.datadog").one("aws_iam_role")["assume_role_policy"])["Statement"]
    # prod's Terraform test selects Datadog's Japanese site, which has this AWS account.
    assert trust["Principal"] == {"AWS": "arn:aws:iam::417141415827:root"}
    assert "sts:ExternalId" in trust["Condition"]["StringEquals"]
    assert set(root("prod").by("name", "aws_cloudwatch_log_subscription_filter")) == {"kafka", "redis", "postgresql"}
