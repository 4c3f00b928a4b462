"""The `ahead` function scales services up before a crowd arrives, and keeps them up while it stays."""

import json
import threading
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any

import ahead
import boto3
import pytest

from processes import free_port

NOW = datetime(2026, 3, 1, 19, 0, tzinfo=UTC)
LIMITS: dict[str, ahead.Limit] = {"query": {"least": 2, "most": 40, "visitors_each": 50_000}}


def opening(minutes: int, state: str = "scheduled", **counts: int) -> dict[str, Any]:
    """An entry of usher's openings list, for an opening that starts in `minutes`."""
    people = dict.fromkeys(("lobby", "waiting", "away", "admitted", "inside"), 0) | counts
    opens_at = (NOW + timedelta(minutes=minutes)).isoformat().replace("+00:00", "Z")
    rate = {"limit_per_minute": None, "capacity": 200, "admitted_in_last_5_min": 0}
    return {"opening": "concert", "state": state, "opens_at": opens_at, "rate": rate, **people}


def test_scaling_uses_the_forecast_from_15_minutes_before_to_10_minutes_after_opening() -> None:
    expected = {"default": 1_000, "concert": 400_000}
    counted = {minutes: ahead.visitors(opening(minutes, lobby=70), expected, NOW) for minutes in (16, 15, 0, -10, -11)}
    assert counted == {16: 70, 15: 400_000, 0: 400_000, -10: 400_000, -11: 70}


def test_scaling_uses_the_actual_visitor_count_when_it_exceeds_the_forecast() -> None:
    assert ahead.visitors(opening(5, lobby=2_000), {"default": 1_000}, NOW) == 2_000


def test_instance_count_stays_between_the_configured_minimum_and_maximum() -> None:
    wanted = [ahead.instances(crowd, LIMITS["query"]) for crowd in (0, 100_001, 9_000_000)]
    assert wanted == [2, 3, 40]


def test_queue_is_stalled_when_visitors_wait_with_free_capacity_and_no_admissions() -> None:
    assert ahead.is_stalled(opening(-30, "open", waiting=10))
    assert not ahead.is_stalled(opening(-30, "paused", waiting=10))
    assert not ahead.is_stalled(opening(-30, "open", waiting=10, inside=200))
    assert not ahead.is_stalled(opening(-30, "open"))


@pytest.fixture
def usher() -> Iterator[str]:
    """A server that lists two openings on two pages."""
    soon = (datetime.now(UTC) + timedelta(minutes=10)).isoformat()
    first, second = opening(0) | {"opens_at": soon}, opening(0, "open", waiting=100_000)

    class Pages(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            page = (
                {"openings": [second], "next": None}
                if "cursor=" in self.path
                else {"openings": [first], "next": "concert"}
            )
            self.send_response(200)
            self.end_headers()
            self.wfile.write(json.dumps(page).encode())

        def log_message(self, *_: object) -> None:
            """Suppresses the request log."""

    server = HTTPServer(("127.0.0.1", 0), Pages)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    yield f"http://127.0.0.1:{server.server_port}/v1/openings"
    server.shutdown()


def set_environment(monkeypatch: pytest.MonkeyPatch, url: str) -> None:
    for key, value in {"OPENINGS": url, "CLUSTER": "usher-prod", "NAME": "usher-prod"}.items():
        monkeypatch.setenv(key, value)
    monkeypatch.setenv("LIMITS", json.dumps(LIMITS))
    monkeypatch.setenv("EXPECTED", json.dumps({"default": 150_000}))


def min_capacity() -> int:
    scaling = boto3.client("application-autoscaling")
    return int(scaling.describe_scalable_targets(ServiceNamespace="ecs")["ScalableTargets"][0]["MinCapacity"])


def register_scalable_service(aws: str) -> None:
    assert aws
    ecs = boto3.client("ecs")
    ecs.create_cluster(clusterName="usher-prod")
    ecs.register_task_definition(
        family="usher-prod-query", containerDefinitions=[{"name": "usher", "image": "usher", "memory": 512}]
    )
    ecs.create_service(cluster="usher-prod", serviceName="query", taskDefinition="usher-prod-query", desiredCount=2)
    boto3.client("application-autoscaling").register_scalable_target(
        ServiceNamespace="ecs",
        ResourceId="service/usher-prod/query",
        ScalableDimension="ecs:service:DesiredCount",
        MinCapacity=2,
        MaxCapacity=40,
    )


def test_minimum_capacity_covers_the_visitors_of_all_openings(
    aws: str, usher: str, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    register_scalable_service(aws)
    set_environment(monkeypatch, usher)
    assert ahead.handler({}, None) == {"query": 5}
    assert min_capacity() == 5
    metrics = json.loads(capsys.readouterr().out)
    assert (metrics["Visitors"], metrics["LinesThatStandStill"], metrics["Environment"]) == (250_000, 1, "usher-prod")


def test_scaling_fails_and_leaves_capacity_unchanged_when_usher_is_unreachable(
    aws: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    register_scalable_service(aws)
    set_environment(monkeypatch, f"http://127.0.0.1:{free_port()}/v1/openings")
    with pytest.raises(OSError, match="refused"):
        ahead.handler({}, None)
    assert min_capacity() == 2
