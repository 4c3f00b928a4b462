"""Reads what the reference is generated from: usher's own output, its metrics, its schemas and its database."""

import json
import os
import re
import subprocess
import sys
import tempfile
import threading
import urllib.request
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
METRICS_FILE = "wiring/runtime/src/metrics.rs"
TIMEOUT_S = 120

SQL_VIEWS = """
SELECT json_agg(json_build_object('name', relname, 'comment', obj_description(view.oid), 'columns', (
  SELECT json_agg(json_build_array(attname, format_type(atttypid, NULL), col_description(view.oid, attnum))
                  ORDER BY attnum)
  FROM pg_attribute WHERE attrelid = view.oid AND attnum > 0)) ORDER BY relname)
FROM pg_class view WHERE relnamespace = 'analytics'::regnamespace AND relkind = 'v' AND relname ~ '_v[0-9]+$'
"""


@dataclass(order=True)
class Metric:
    name: str
    kind: str
    description: str


def output_of(*command: str | Path) -> str:
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True, timeout=TIMEOUT_S).stdout


def help_texts(usher: Path, *words: str) -> Iterator[tuple[str, str]]:
    """Yields the name and the `--help` of a command, and then of each of its subcommands."""
    # The usage line repeats the program's name, and the text is wrapped to the terminal's width.
    text = output_of("bash", "-c", 'COLUMNS=100 exec -a usher "$@" --help', "bash", usher, *words)
    yield " ".join(("usher", *words)), text
    commands = text.partition("\nCommands:\n")[2].partition("\n\n")[0]
    for name in re.findall(r"^  (\S+)", commands, re.MULTILINE):
        if name != "help":
            yield from help_texts(usher, *words, name)


def api_description(usher: Path) -> Any:
    """Starts `serve` on a free port, and returns its OpenAPI document."""
    environment = {name: value for name, value in os.environ.items() if not name.startswith("USHER_")}
    with tempfile.TemporaryDirectory() as data:
        command = [str(usher), "serve", "--listen", "127.0.0.1:0", "--data", data]
        with subprocess.Popen(command, env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as server:
            watchdog = threading.Timer(TIMEOUT_S, server.kill)
            watchdog.start()
            try:
                # The reference's address is printed once the server is ready.
                for line in server.stdout or []:
                    if address := re.search(r"(http://127\.0\.0\.1:\d+)/docs", line.decode()):
                        with urllib.request.urlopen(f"{address[1]}/openapi.json", timeout=TIMEOUT_S) as response:
                            return json.load(response)
                sys.exit(f"`{' '.join(command)}` did not start: run it to see why")
            finally:
                watchdog.cancel()
                server.kill()


def metrics() -> list[Metric]:
    """Returns the metrics that usher describes, and fails unless these are exactly the ones that it records."""
    tables = re.findall(r"const (\w+)_DESCRIPTIONS\b.*?=\s+\[(.*?)\];", (ROOT / METRICS_FILE).read_text(), re.DOTALL)
    described = [
        Metric(name, kind.lower(), description)
        for kind, table in tables
        for name, description in re.findall(r'"(usher_\w+)",\s*"(.*?)"', table)
    ]
    recorded = set()
    for name in output_of("git", "-C", ROOT, "ls-files", "*.rs").splitlines():
        code = (ROOT / name).read_text().partition("#[cfg(test)]\nmod tests {")[0]
        recorded |= set(re.findall(r'(?:counter!|gauge!|histogram!|increment_counter)\(\s*"(usher_\w+)"', code))
    if differing := recorded ^ {metric.name for metric in described}:
        sys.exit(f"{METRICS_FILE} must describe exactly the recorded metrics, but differs in: {sorted(differing)}")
    return sorted(described)


def event_schema() -> Any:
    return json.loads((ROOT / "docs/events/schema.json").read_text())


def sql_views(usher: Path) -> Any:
    """Migrates the configured database, and returns its analytics views with their columns and comments."""
    output_of(usher, "migrate")
    return json.loads(output_of("psql", "-XAt", "-c", SQL_VIEWS, os.environ["USHER_POSTGRES__URL"]))
