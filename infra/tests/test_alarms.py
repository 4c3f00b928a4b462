"""Outages trigger alerts in CloudWatch and in Datadog."""

import base64
import gzip
import json
import re
import threading
from collections.abc import Iterator
from datetime import UTC, datetime
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any

import ahead
import boto3
import datadog
import pytest
import server_logs

from applied import root
from workspace import shared_workspace


def alarms() -> dict[str, dict[str, Any]]:
    found = root("prod").all("aws_cloudwatch_metric_alarm")
    return {it.values["alarm_name"].removeprefix("usher-prod-"): it.values for it in found}


def test_a_total_outage_raises_alarms() -> None:
    assert all(alarm["alarm_actions"] for alarm in alarms().values())
    assert alarms()["load-balancer-errors"]["metric_name"] == "HTTPCode_ELB_5XX_Count"
    for name in ("command-down", "query-down", "projector-cpu", "line-stands-still"):
        assert alarms()[name]["treat_missing_data"] == "breaching", name
    for function in root("prod").all("aws_lambda_function"):
        assert alarms()[f"{function.values['function_name'].removeprefix('usher-prod-')}-errors"]


def test_refused_event_streams_do_not_count_towards_the_rollback_alarm() -> None:
    tf_state = root("prod")
    [streams] = [it.values for it in tf_state.all("aws_lb_listener_rule") if "/updates" in json.dumps(it.values)]
    [query] = [it.values for it in tf_state.all("aws_ecs_service") if it.values["name"] == "query"]
    assert query["alarms"][0]["alarm_names"] == ["usher-prod-failed-requests"]
    metrics = [metric for it in alarms()["failed-requests"]["metric_query"] for metric in it["metric"]]
    assert {metric["dimensions"]["TargetGroup"].split("/")[1] for metric in metrics} == {"command", "query"}
    assert "targetgroup/updates/" in streams["action"][0]["target_group_arn"]


@pytest.fixture
def monitors() -> list[dict[str, Any]]:
    if not shared_workspace().has_datadog:
        pytest.skip("Datadog's provider could not be downloaded")
    return [it.values for it in root("prod").all("datadog_monitor")]


def test_monitors_use_metrics_that_are_collected(monitors: list[dict[str, Any]]) -> None:
    collected = {"queues_stalled"}
    for _, container in root("prod").containers():
        for checks in container["dockerLabels"].values():
            [instance] = json.loads(checks)["openmetrics"]["instances"]
            collected |= set(instance["metrics"][0].values())
    queries = [it["query"] for it in monitors]
    queries += [it.values["dashboard"] for it in root("prod").all("datadog_dashboard_json")]
    queried = {name for query in queries for name in re.findall(r"\busher\.([a-z_]+)", query)}
    assert "queues_stalled" in queried and queried <= collected


def test_monitors_wait_for_delayed_metrics_and_percentiles_are_enabled(monitors: list[dict[str, Any]]) -> None:
    assert {it["evaluation_delay"] for it in monitors if ":aws." in it["query"]} == {900}
    percentiles = {name for it in monitors for name in re.findall(r"p99:([\w.]+)", it["query"])}
    assert percentiles == {root("prod").one("datadog_metric_tag_configuration")["metric_name"]}


@pytest.fixture
def received(aws: str, monkeypatch: pytest.MonkeyPatch) -> Iterator[list[tuple[str, Any]]]:
    """Starts a fake Datadog API, and yields the list of (path, body) pairs that it receives."""
    assert aws
    requests: list[tuple[str, Any]] = []

    class Intake(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            requests.append((self.path, json.loads(self.rfile.read(int(self.headers["Content-Length"])))))
            self.send_response(202 if self.headers["DD-API-KEY"] == "made-up" else 403)
            self.end_headers()

    with HTTPServer(("127.0.0.1", 0), Intake) as server:
        threading.Thread(target=server.serve_forever).start()
        monkeypatch.setattr(datadog, "URL", f"http://127.0.0.1:{server.server_port}/{{host}}.{{site}}/{{path}}")
        boto3.client("secretsmanager").create_secret(Name="datadog", SecretString="made-up")
        for name, value in {"DATADOG_KEY": "datadog", "DATADOG_SITE": "datadoghq.eu", "NAME": "usher-prod"}.items():
            monkeypatch.setenv(name, value)
        yield requests
        server.shutdown()


def test_the_count_of_stalled_queues_is_sent_to_datadog(received: list[tuple[str, Any]]) -> None:
    ahead._publish_metrics(5000, 1, datetime.fromtimestamp(60, UTC))  # noqa: SLF001
    series = {"metric": "usher.queues_stalled", "points": [{"timestamp": 60, "value": 1}], "tags": ["env:usher-prod"]}
    assert received == [("/api.datadoghq.eu/series", {"series": [series]})]


def test_the_servers_logs_are_sent_to_datadog_in_batches(received: list[tuple[str, Any]]) -> None:
    sources = {it.values["name"] for it in root("prod").all("aws_cloudwatch_log_subscription_filter")}
    assert sources == {"kafka", "redis", "postgresql"}
    events = [{"timestamp": number, "message": "Shrinking ISR"} for number in range(1001)]
    logs = {"messageType": "DATA_MESSAGE", "subscriptionFilters": ["kafka"], "logStream": "b-1", "logEvents": events}
    server_logs.handler(
        {"awslogs": {"data": base64.b64encode(gzip.compress(json.dumps(logs).encode())).decode()}}, None
    )
    assert [(path, len(lines)) for path, lines in received] == [
        ("/http-intake.logs.datadoghq.eu/logs", n) for n in (1000, 1)
    ]
    assert received[1][1][0].items() >= {"ddsource": "kafka", "message": "Shrinking ISR"}.items()
