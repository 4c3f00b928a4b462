#!/usr/bin/env python3
"""Compares one projector with two at 20 joins a second, with default settings.

    benches/run projectors

Rounds with one and with two instances alternate. CPU time, threads and sockets are
read from /proc.
"""

import argparse
import json
import os
import secrets
import subprocess
import sys
import tempfile
import time
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path
from statistics import median
from urllib.request import Request, urlopen

from roles import OPERATOR_KEY, Role, settings, write_figures

JOINS_PER_SECOND = 20
WARM_UP_S = 5
MAX_CPU_RATIO = 1.3
MAX_THREADS = 49
MAX_CONNECTIONS = 9


def put(role: Role, path: str, body: object, key: str = "") -> None:
    headers = {"Content-Type": "application/json"}
    if key:
        headers["Authorization"] = f"Bearer {key}"
    request = Request(f"{role.url}/v1/openings/bench{path}", json.dumps(body).encode(), headers, method="PUT")
    urlopen(request, timeout=30).close()


def connections(role: Role) -> dict[str, int]:
    """The broker's port for each socket to Kafka."""
    brokers = os.environ["USHER_KAFKA__BROKERS"].split(",")
    ports = {int(broker.rpartition(":")[2]) for broker in brokers}
    files = set()
    for descriptor in (role.proc / "fd").iterdir():
        with suppress(FileNotFoundError):
            files.add(str(descriptor.readlink()))
    rows = map(str.split, Path("/proc/net/tcp").read_text().splitlines()[1:])
    peers = {f"socket:[{row[9]}]": int(row[2][-4:], 16) for row in rows}
    return {name: peers[name] for name in files if peers.get(name) in ports}


@dataclass
class Round:
    """CPU and new connections are summed over instances; the others are maxima."""

    cpu_percent: float
    threads: int
    connections: int
    new_connections: int


@contextmanager
def running(binary: str, name: str, env: dict[str, str]) -> Iterator[Role]:
    with tempfile.TemporaryDirectory() as data:
        role = Role(binary, name, env, data)
        try:
            role.wait_until_ready()
            yield role
        finally:
            role.process.terminate()
            role.process.wait()


def schedule(command: Role) -> None:
    opens, closes = ((datetime.now(UTC) + timedelta(days=days)).isoformat(timespec="seconds") for days in (1, 2))
    rows = [{"seats": [{"seat_guid": "A1", "category": "All"}]}]
    hall = {"name": "Hall", "categories": [{"name": "All"}], "zones": [{"rows": rows}]}
    opening = {
        "title": "Benchmark",
        "opens_at": opens,
        "closes_at": closes,
        "policy": {"capacity": 1, "payment": "none"},
        "plans": {"hall": hall},
        "showings": [{"showing": "a", "title": "A", "starts_at": closes, "plan": "hall"}],
    }
    put(command, "", opening, OPERATOR_KEY)


def send_joins(command: Role, seconds: int) -> None:
    start = time.monotonic()
    for sent in range(1, seconds * JOINS_PER_SECOND + 1):
        put(command, f"/tickets/{secrets.token_hex(32)}", {})
        time.sleep(max(0, start + sent / JOINS_PER_SECOND - time.monotonic()))


def measure(command: Role, projectors: list[Role], seconds: int) -> Round:
    send_joins(command, WARM_UP_S)
    known = {name for role in projectors for name in connections(role)}
    start, cpu_before = time.monotonic(), sum(role.cpu_s() for role in projectors)
    send_joins(command, seconds)
    cpu = sum(role.cpu_s() for role in projectors) - cpu_before
    sockets = [connections(role) for role in projectors]
    return Round(
        cpu_percent=100 * cpu / (time.monotonic() - start),
        threads=max(role.threads() for role in projectors),
        connections=max(max(Counter(own.values()).values()) for own in sockets),
        new_connections=sum(len(own.keys() - known) for own in sockets),
    )


def report(one: list[Round], two: list[Round]) -> None:
    both = one + two
    figures = [
        {
            "what": f"CPU of two projectors / one, at {JOINS_PER_SECOND} joins a second",
            "usher": median(each.cpu_percent for each in two),
            "baseline": median(each.cpu_percent for each in one),
            "unit": "% of a core",
            "at_most": MAX_CPU_RATIO,
        },
        *(
            {"what": what, "usher": median(values), "unit": "", "at_most": limit}
            for what, values, limit in (
                ("Threads per projector", [each.threads for each in both], MAX_THREADS),
                ("Connections per projector and broker", [each.connections for each in both], MAX_CONNECTIONS),
                ("Connections opened during a round", [each.new_connections for each in both], 0),
            )
        ),
    ]
    write_figures(figures)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("binary", help="the usher binary to measure")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--seconds", type=int, default=8, help="length of a round")
    options = parser.parse_args()
    binary, env = options.binary, settings()
    subprocess.run([binary, "migrate"], env=env, check=True)
    one, two = [], []
    with running(binary, "command", env) as command, running(binary, "projector", env) as first:
        schedule(command)
        for _ in range(options.rounds):
            one.append(measure(command, [first], options.seconds))
            with running(binary, "projector", env) as second:
                two.append(measure(command, [first, second], options.seconds))
    report(one, two)
    return 0


if __name__ == "__main__":
    sys.exit(main())
