#!/usr/bin/env python3
"""Compares the instructions per join of two optimised binaries, and fails if the second needs over 3% more.

    benches/instructions.py BEFORE AFTER
    compose/stack run -- benches/instructions.py BEFORE AFTER --forwarded

Valgrind counts the user-mode instructions of all threads, so this works without hardware counters. Its processor has
no SHA extensions, which makes hashing weigh more than it does in production.
"""

import argparse
import json
import os
import re
import secrets
import signal
import socket
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from contextlib import ExitStack, closing
from http.client import HTTPConnection
from pathlib import Path

MAX_INCREASE = 0.03
CONNECTIONS = 256
WAVES_PER_ROUND = 4
ROUNDS = 9
TIMEOUT_S = 180
OPENING = "/v1/openings/premiere-2026"
OPERATOR_KEY = "o" * 32
JSON = {"content-type": "application/json"}


def wait_until(what: str, condition: Callable[[], bool]) -> None:
    deadline = time.monotonic() + TIMEOUT_S
    while not condition():
        if time.monotonic() > deadline:
            sys.exit(f"timed out waiting for {what}")
        time.sleep(0.2)


class Instance:
    """A process of usher under Valgrind, which ends when `stack` closes."""

    def __init__(self, stack: ExitStack, binary: str, role: str, settings: dict[str, str]) -> None:
        self.directory = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        self.log = self.directory / "output"
        with socket.create_server(("127.0.0.1", 0)) as listener:
            self.address = f"127.0.0.1:{listener.getsockname()[1]}"
        environment = settings | {
            "PATH": os.environ["PATH"],
            "TMPDIR": tempfile.gettempdir(),
            "USHER_AUTH__OPERATOR_KEY": OPERATOR_KEY,
            "USHER_DATA__DIR": str(self.directory / "data"),
            "USHER_HTTP__LISTEN": self.address,
        }
        counts = f"--callgrind-out-file={self.directory}/counts"
        command = ["valgrind", "--tool=callgrind", "--fair-sched=yes", counts, binary, role]
        with self.log.open("w") as log:
            self.process = stack.enter_context(subprocess.Popen(command, env=environment, stdout=log, stderr=log))
        stack.callback(self.process.kill)
        wait_until(f"`usher {role}` to be ready", self.is_ready)

    def connect(self) -> closing[HTTPConnection]:
        return closing(HTTPConnection(self.address, timeout=TIMEOUT_S))

    def is_ready(self) -> bool:
        if self.process.poll() is not None:
            sys.exit(self.log.read_text())
        try:
            with self.connect() as connection:
                connection.request("GET", "/health/ready")
                return connection.getresponse().status == 200
        except ConnectionError:
            return False

    def is_owner(self) -> bool:
        return re.findall(r"owns these partitions.*\[(\d*)\]", self.log.read_text())[-1:] == ["0"]

    def take_count(self) -> int:
        """Returns the instructions since the last call."""
        command = ["vgdb", f"--pid={self.process.pid}", "dump"]
        subprocess.run(command, check=True, capture_output=True, timeout=TIMEOUT_S)
        [dump] = self.directory.glob("counts.*")
        [total] = re.findall(r"^totals: (\d+)", dump.read_text(), re.MULTILINE)
        dump.unlink()
        return int(total)


def expect_created(connection: HTTPConnection) -> None:
    response = connection.getresponse()
    body = response.read().decode()
    if response.status != 201:
        sys.exit(f"expected 201, got {response.status}: {body}")


def count_per_join(stack: ExitStack, receiver: Instance, instances: dict[str, Instance]) -> dict[str, float]:
    connections = [stack.enter_context(receiver.connect()) for _ in range(CONNECTIONS)]
    opening = {"title": "The premiere", "opens_at": "2098-01-01T10:00:00Z", "closes_at": "2098-01-02T10:00:00Z"}
    connections[0].request("PUT", OPENING, json.dumps(opening), JSON | {"authorization": f"Bearer {OPERATOR_KEY}"})
    expect_created(connections[0])
    rounds = []
    for _ in range(1 + ROUNDS):
        for _ in range(WAVES_PER_ROUND):
            # A whole wave arrives at once, so that the sizes of batches do not depend on this client's speed.
            receiver.process.send_signal(signal.SIGSTOP)
            for connection in connections:
                connection.request("PUT", f"{OPENING}/tickets/{secrets.token_hex(32)}")
            receiver.process.send_signal(signal.SIGCONT)
            for connection in connections:
                expect_created(connection)
        rounds.append({name: instance.take_count() for name, instance in instances.items()})
    # The first round includes the start.
    joins = CONNECTIONS * WAVES_PER_ROUND
    return {name: statistics.median(counts[name] for counts in rounds[1:]) / joins for name in instances}


def measure_serve(binary: str) -> dict[str, float]:
    with ExitStack() as stack:
        serve = Instance(stack, binary, "serve", {})
        return count_per_join(stack, serve, {"serve": serve})


def measure_forwarded(binary: str) -> dict[str, float]:
    name = f"instructions-{secrets.token_hex(8)}"
    settings = {
        "USHER_KAFKA__BROKERS": os.environ["USHER_KAFKA__BROKERS"],
        "USHER_KAFKA__TOPIC": name,
        "USHER_KAFKA__GROUP": name,
        "USHER_LOG__PARTITIONS": "1",
        "USHER_PASS__KEYS": f'[{{id = "a", secret = "{"p" * 42}A"}}]',
        "USHER_RECEIPT__KEYS": f'[{{id = "r", secret = "{"r" * 42}A"}}]',
        "USHER_DRAW__KEYS": f'[{{id = "a", secret = "{"k" * 40}"}}]',
    }
    subprocess.run([binary, "migrate"], env=settings | {"USHER_TRACE__FILTER": "error"}, check=True)
    with ExitStack() as stack:
        pair = [Instance(stack, binary, "command", settings) for _ in range(2)]
        wait_until("one owner", lambda: sum(map(Instance.is_owner, pair)) == 1)
        forwarder, owner = sorted(pair, key=Instance.is_owner)
        counts = count_per_join(stack, forwarder, {"forwarder": forwarder, "owner": owner})
        if not owner.is_owner():
            sys.exit("the owner changed during the measurement; run it again")
        return counts


def main() -> bool:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("before")
    parser.add_argument("after")
    parser.add_argument("--forwarded", action="store_true", help="measure two `command` instances instead of `serve`")
    arguments = parser.parse_args()
    measure = measure_forwarded if arguments.forwarded else measure_serve
    before = measure(arguments.before)
    after = measure(arguments.after)
    for name in before:
        change = after[name] / before[name] - 1
        print(f"{name}: {before[name]:,.0f} -> {after[name]:,.0f} instructions per join ({change:+.1%})")
    increase = sum(after.values()) / sum(before.values()) - 1
    print(f"a whole join: {increase:+.1%}")
    return increase > MAX_INCREASE


if __name__ == "__main__":
    sys.exit(main())
