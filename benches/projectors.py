#!/usr/bin/env python3
"""Compares one projector with two at 20 joins a second, with default settings.

    benches/run projectors

Rounds with one and with two instances alternate. CPU time, threads and sockets are
read from /proc.
"""

import argparse
import base64
import json
import os
import secrets
import socket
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

JOINS_PER_SECOND = 20
WARM_UP_S = 5
READY_WITHIN_S = 120
MAX_CPU_RATIO = 1.3
MAX_THREADS = 49
MAX_CONNECTIONS = 9
OPERATOR_KEY = secrets.token_hex(20)


@dataclass
class Role:
    """A running usher process."""

    pid: int
    url: str

    def put(self, path: str, body: object, key: str = "") -> None:
        headers = {"Content-Type": "application/json"}
        if key:
            headers["Authorization"] = f"Bearer {key}"
        url = f"{self.url}/v1/openings/bench{path}"
        request = Request(url, json.dumps(body).encode(), headers, method="PUT")
        urlopen(request, timeout=30).close()

    def wait_until_ready(self) -> None:
        deadline = time.monotonic() + READY_WITHIN_S
        while time.monotonic() < deadline:
            with suppress(OSError), urlopen(f"{self.url}/health/ready", timeout=5):
                return
            time.sleep(0.2)
        sys.exit(f"{self.url} did not become ready")

    def cpu_s(self) -> float:
        fields = Path(f"/proc/{self.pid}/stat").read_text().rpartition(")")[2].split()
        return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")

    def threads(self) -> int:
        return len(list(Path(f"/proc/{self.pid}/task").iterdir()))

    def connections(self) -> dict[str, int]:
        """The broker's port for each socket to Kafka."""
        brokers = os.environ["USHER_KAFKA__BROKERS"].split(",")
        ports = {int(broker.rpartition(":")[2]) for broker in brokers}
        files = set()
        for descriptor in Path(f"/proc/{self.pid}/fd").iterdir():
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


def settings() -> dict[str, str]:
    """The environment without the benchmarks' variables, which usher would reject."""
    return {name: value for name, value in os.environ.items() if not name.startswith("USHER_BENCH")}


@contextmanager
def running(binary: str, name: str) -> Iterator[Role]:
    with socket.create_server(("127.0.0.1", 0)) as probe:
        address = f"127.0.0.1:{probe.getsockname()[1]}"
    with tempfile.TemporaryDirectory() as data:
        env = settings() | {"USHER_HTTP__LISTEN": address, "USHER_DATA__DIR": data}
        with subprocess.Popen([binary, name], env=env) as process:
            try:
                role = Role(process.pid, f"http://{address}")
                role.wait_until_ready()
                yield role
            finally:
                process.terminate()


def random_secret() -> str:
    return base64.urlsafe_b64encode(secrets.token_bytes(32)).decode().rstrip("=")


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
    command.put("", opening, OPERATOR_KEY)


def send_joins(command: Role, seconds: int) -> None:
    start = time.monotonic()
    for sent in range(1, seconds * JOINS_PER_SECOND + 1):
        command.put(f"/tickets/{secrets.token_hex(32)}", {})
        time.sleep(max(0, start + sent / JOINS_PER_SECOND - time.monotonic()))


def measure(command: Role, projectors: list[Role], seconds: int) -> Round:
    send_joins(command, WARM_UP_S)
    known = {name for role in projectors for name in role.connections()}
    start, cpu_before = time.monotonic(), sum(role.cpu_s() for role in projectors)
    send_joins(command, seconds)
    cpu = sum(role.cpu_s() for role in projectors) - cpu_before
    sockets = [role.connections() for role in projectors]
    return Round(
        cpu_percent=100 * cpu / (time.monotonic() - start),
        threads=max(role.threads() for role in projectors),
        connections=max(max(Counter(own.values()).values()) for own in sockets),
        new_connections=sum(len(own.keys() - known) for own in sockets),
    )


def report(one: list[Round], two: list[Round]) -> None:
    """Writes the medians as benches/run reads them."""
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
    with Path(os.environ.get("USHER_BENCH_RESULTS", "/dev/stdout")).open("a") as results:
        results.writelines(f"{json.dumps(figure)}\n" for figure in figures)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("binary", help="the usher binary to measure")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--seconds", type=int, default=8, help="length of a round")
    options = parser.parse_args()
    if "USHER_STACK" not in os.environ:
        parser.error("run this through `compose/stack run --`")
    os.environ["USHER_AUTH__OPERATOR_KEY"] = OPERATOR_KEY
    for ring in ("USHER_DRAW__KEYS", "USHER_PASS__KEYS"):
        os.environ[ring] = f'[{{id = "a", secret = "{random_secret()}"}}]'
    binary = options.binary
    subprocess.run([binary, "migrate"], env=settings(), check=True)
    one, two = [], []
    with running(binary, "command") as command, running(binary, "projector") as first:
        schedule(command)
        for _ in range(options.rounds):
            one.append(measure(command, [first], options.seconds))
            with running(binary, "projector") as second:
                two.append(measure(command, [first, second], options.seconds))
    report(one, two)
    return 0


if __name__ == "__main__":
    sys.exit(main())
