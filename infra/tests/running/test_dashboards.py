"""Runs the PromQL of compose/'s alerts and dashboards on a real Prometheus. docs/analysis/check runs the SQL."""

import json
import re
import subprocess
from functools import cache
from typing import Any

import pytest

from alerting import Signals, alert_queries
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
