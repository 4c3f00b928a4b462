"""Runs the PromQL of compose/'s alerts and dashboards on a real Prometheus. docs/analysis/check runs the SQL."""

import json
import os
import re
import subprocess
import time
import urllib.error
import urllib.parse
import urllib.request
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest

from deployment import BINARY
from processes import free_port

COMPOSE = Path(__file__).parents[2] / "compose"
TIMEOUT_S = 60


def panels() -> list[Any]:
    """Every Grafana panel's queries, as test parameters named after the dashboard and panel."""
    found = []
    for path in sorted((COMPOSE / "grafana/dashboards").glob("*.json")):
        for panel in json.loads(path.read_text())["panels"]:
            found += [pytest.param(target, id=f"{path.stem}: {panel['title']}") for target in panel["targets"]]
    assert found
    return found


def rules() -> list[Any]:
    """Every alert's query. Each must be on one line, so that no YAML parser is needed."""
    text = (COMPOSE / "prometheus/rules.yml").read_text()
    found = re.findall(r"- alert: (\w+)\n\s+expr: (.+)\n", text)
    assert len(found) == text.count("- alert:")
    return [pytest.param({"expr": query}, id=name) for name, query in found]


def get(url: str) -> Any:
    with urllib.request.urlopen(url, timeout=10) as response:
        return json.load(response)


@pytest.fixture(scope="module")
def prometheus(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """Starts Prometheus with compose's alert rules, scraping a running usher, Redis and Postgres."""
    folder = tmp_path_factory.mktemp("prometheus")
    usher, redis, postgres, prometheus_address = (f"127.0.0.1:{free_port()}" for _ in range(4))
    inherited = {"PATH": os.environ["PATH"]}
    server = os.environ["USHER_POSTGRES__URL"].replace("postgres://", "postgresql://")
    commands = [
        ([BINARY, "serve", "--sample"], {"USHER_HTTP__LISTEN": usher, "USHER_DATA__DIR": str(folder / "usher")}),
        (
            [
                "prometheus-redis-exporter",
                f"-redis.addr={os.environ['USHER_REDIS__URL']}",
                f"-web.listen-address={redis}",
            ],
            {},
        ),
        (
            ["prometheus-postgres-exporter", f"--web.listen-address={postgres}"],
            {"DATA_SOURCE_NAME": f"{server}?sslmode=disable"},
        ),
        (
            [
                "prometheus",
                f"--config.file={folder}/prometheus.yml",
                f"--web.listen-address={prometheus_address}",
                f"--storage.tsdb.path={folder}/data",
            ],
            {},
        ),
    ]
    jobs = {"usher": usher, "redis": redis, "postgres": postgres}
    scraped = [{"job_name": name, "static_configs": [{"targets": [address]}]} for name, address in jobs.items()]
    settings = {
        "global": {"scrape_interval": "1s", "evaluation_interval": "1s"},
        "rule_files": [str(COMPOSE / "prometheus/rules.yml")],
        "scrape_configs": scraped,
    }
    # Prometheus expects YAML, of which JSON is a subset.
    (folder / "prometheus.yml").write_text(json.dumps(settings))
    with ExitStack() as cleanup, (folder / "log").open("w") as log:
        for command, environment in commands:
            process = subprocess.Popen(command, env=inherited | environment, stdout=log, stderr=log)
            cleanup.callback(process.wait, 30)
            cleanup.callback(process.terminate)
        url = f"http://{prometheus_address}/api/v1"
        deadline = time.monotonic() + TIMEOUT_S
        while not all_are_up(url, len(jobs)):
            assert time.monotonic() < deadline, (folder / "log").read_text()
            time.sleep(0.5)
        yield url


def all_are_up(url: str, count: int) -> bool:
    try:
        up = get(f"{url}/query?query=sum(up)")["data"]["result"]
    except OSError:
        return False
    return bool(up) and int(up[0]["value"][1]) == count


def metric_source_lines() -> str:
    """The Rust source lines that name a metric. A fresh process does not export the metrics of rare events."""
    return subprocess.check_output(["git", "grep", "-h", '"usher_', "--", "*.rs"], cwd=COMPOSE.parent, text=True)


@pytest.mark.parametrize("query", [*rules(), *(it for it in panels() if "expr" in it.values[0])])
def test_promql_query_succeeds_and_uses_only_existing_metrics(prometheus: str, query: dict[str, str]) -> None:
    rendered = urllib.parse.urlencode({"query": query["expr"]})
    assert get(f"{prometheus}/query?{rendered}")["status"] == "success"
    names = set(re.findall(r"\b(?:usher|redis|pg)_[a-z_]+", query["expr"]))
    for name in names:
        series = get(f"{prometheus}/series?{urllib.parse.urlencode({'match[]': name})}")["data"]
        measured = re.sub(r"_(bucket|count|sum)$", "", name)
        assert series or f'"{measured}"' in metric_source_lines(), f"nothing measures {name}"
