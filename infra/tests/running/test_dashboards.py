"""Runs the PromQL of compose/'s alerts and dashboards on a real Prometheus, and compares Datadog's with its metrics.

docs/analysis/check runs the SQL.
"""

import json
import re
import subprocess
from functools import cache
from typing import Any

import pytest

from alerting import Signals, alert_queries, datadog_series
from applied import root
from visitors import Openings, Visitor, request
from workspace import INFRA

COMPOSE = INFRA.parent / "compose"


def panels() -> list[Any]:
    """Every Grafana panel's queries, as test parameters named after the dashboard and panel."""
    found = []
    for path in sorted((COMPOSE / "grafana/dashboards").glob("*.json")):
        for panel in json.loads(path.read_text())["panels"]:
            found += [pytest.param(target, id=f"{path.stem}: {panel['title']}") for target in panel["targets"]]
    assert found
    return found


def rules() -> list[Any]:
    return [pytest.param({"expr": query}, id=name) for name, query in alert_queries().items()]


@cache
def metric_source_lines() -> str:
    """The Rust source lines that name a metric. They cover metrics that are exported only after a rare event."""
    return subprocess.check_output(["git", "grep", "-h", '"usher_', "--", "*.rs"], cwd=COMPOSE.parent, text=True)


@pytest.mark.parametrize("query", [*rules(), *(it for it in panels() if "expr" in it.values[0])])
def test_promql_query_succeeds_and_uses_only_existing_metrics(signals: Signals, query: dict[str, str]) -> None:
    signals.query(query["expr"])
    for name in set(re.findall(r"\b(?:usher|redis|pg)_[a-z_]+", query["expr"])):
        measured = re.sub(r"_(bucket|count|sum)$", "", name)
        assert signals.query(name) or f'"{measured}"' in metric_source_lines(), f"usher has no metric {name}"


def test_datadog_collects_only_existing_metrics() -> None:
    for name in json.loads((INFRA / "modules/services/metrics.json").read_text()):
        assert re.search(f'"usher_{name}(_total)?"', metric_source_lines()), f"usher has no metric {name}"


def test_datadog_queries_use_the_names_and_labels_of_a_running_usher(signals: Signals, openings: Openings) -> None:
    opening = openings.schedule(opens_in_s=-60)
    Visitor(opening).buy("S1")
    assert request("GET", f"{opening}-unknown").status == 404
    for name in ("usher_problems_total", "usher_webhooks_pending", 'usher_http_request_seconds_count{method="PUT"}'):
        signals.wait_for(name)
    problem_types = (INFRA.parent / "crates/http/src/problem/catalog.rs").read_text()
    for it in datadog_series(root("prod")):
        # The scaling function sends `queues_stalled`: see test_datadog.py.
        if not it.metric.startswith("usher.") or it.metric == "usher.queues_stalled":
            continue
        # The agent renames a counter's `_total` and a histogram's `_count` to `.count`, and adds two tags.
        name, labels = it.metric.removesuffix(".count").replace(".", "_"), it.tags - {"env", "role"}
        suffix = "(_total|_count)" if it.metric.endswith(".count") else "(_bucket)?"
        if exported := [one["metric"] for one in signals.query(f'{{__name__=~"{name}{suffix}"}}')]:
            assert labels <= {label for one in exported for label in one}, it
            assert it.filters.get("method", "") in {"", *(one.get("method", "").lower() for one in exported)}, it
        else:
            # A metric of a rare event appears only after it, so find the line that records it.
            call = f'counter!("{name}_total"' if it.metric.endswith(".count") else f'gauge!("{name}"'
            lines = [line for line in metric_source_lines().splitlines() if call in line]
            assert any(labels <= set(re.findall(r'"(\w+)" =>', line)) for line in lines), it
        assert it.filters.get("role", "command") in signals.deployment.ports, it
        assert "type" not in it.filters or f'"{it.filters["type"]}"' in problem_types, it
