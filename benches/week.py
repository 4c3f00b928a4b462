#!/usr/bin/env python3
"""A cinema chain's week, at a tenth and at full size: 1,300 halls of 200 seats and 49,000 showings.

    (cd web/tests && npm ci) && compose/stack run -- benches/week.py target/release/usher

Each cinema of eight halls has an opening for its week. One more opening, the blockbuster,
has 5,000 showings in all halls. Its latency is measured before and after the others exist.
"""

import argparse
import hashlib
import json
import os
import random
import secrets
import subprocess
import sys
import tempfile
import threading
import time
import uuid
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from functools import partial
from http.client import HTTPConnection
from pathlib import Path
from statistics import median, quantiles
from typing import Any

from roles import OPERATOR_KEY, PATIENCE_S, Role, secret_text, settings, wait_until, write_figures

HALLS, SHOWINGS, HOT_SHOWINGS = 1_300, 49_000, 5_000
HALLS_PER_CINEMA = 8
REGIONS = ["Seoul", "Busan", "Incheon", "Daegu", "Daejeon", "Gwangju", "Ulsan", "Jeju"]
HOT = "blockbuster"
MAX_GROWTH, MAX_SLOWDOWN = 12, 1.5
REQUESTS_PER_SECOND = 300
# One request in this many goes to another opening, once there are any.
OTHERS_EVERY = 10
ROUNDS = 3
CONNECTIONS = 16
TRIES = 50
ROLES = ["command", "projector", "query"]
VIEWS = {"queue", "booking", "history", "analytics", "seat_events", "outcomes"}
NOW = datetime.now(UTC).replace(microsecond=0)

Json = dict[str, Any]
Figures = dict[tuple[str, str], float]


@dataclass
class Opening:
    """`showings` are by id; each names the number of its hall as its plan."""

    name: str
    halls: range
    showings: dict[str, Json]


def seating(hall: int) -> Json:
    def seat(row: str, number: int) -> Json:
        place = {"x": 25 * (number + (number > 4) + (number > 16)), "y": 0}
        category = "Prime" if row in "EFGH" else "Standard"
        return {"seat_guid": f"{row}{number}", "seat_number": str(number), "position": place, "category": category}

    rows = [
        {"row_number": row, "position": {"x": 0, "y": 30 * nth}, "seats": [seat(row, n) for n in range(1, 21)]}
        for nth, row in enumerate("ABCDEFGHIJ")
    ]
    return {
        "name": f"{venue(hall)}, hall {hall % HALLS_PER_CINEMA + 1}",
        "categories": [{"name": "Standard", "color": "#2563eb"}, {"name": "Prime", "color": "#b45309"}],
        "zones": [{"name": "Floor", "position": {"x": 0, "y": 60}, "rows": rows}],
        "size": {"width": 600, "height": 400},
    }


DETAILS = {
    "kinds": {"J1": "wheelchair", "J2": "companion"},
    "category_prices": {
        "Standard": {"amount": 14_000, "currency": "KRW"},
        "Prime": {"amount": 16_000, "currency": "KRW"},
    },
}


def region(hall: int) -> str:
    return REGIONS[hall // HALLS_PER_CINEMA % len(REGIONS)]


def venue(hall: int) -> str:
    return f"Lumen {region(hall)} {hall // HALLS_PER_CINEMA // len(REGIONS) + 1}"


def opening_of(name: str, halls: range, count: int) -> Opening:
    showings = {}
    midnight = (NOW + timedelta(days=2)).replace(hour=0, minute=0, second=0)
    for nth in range(count):
        hall, turn = halls[nth % len(halls)], nth // len(halls)
        starts = midnight + timedelta(days=(hall + turn) % 7, minutes=150 * (turn % 6) + 10 * (hall % 8))
        showings[f"s-{nth}"] = {
            "title": f"Hall {hall % HALLS_PER_CINEMA + 1}",
            "starts_at": starts.isoformat(),
            "ends_at": (starts + timedelta(minutes=135)).isoformat(),
            "time_zone": "Asia/Seoul",
            "plan": str(hall),
            "venue": venue(hall),
            "region": region(hall),
            "external_id": f"{name}-{nth}",
        }
    return Opening(name, halls, showings)


def week(size: float) -> tuple[Opening, list[Opening]]:
    """The blockbuster and the cinemas' own openings."""
    halls = range(max(1, round(HALLS * size)))
    cinemas = [halls[first : first + HALLS_PER_CINEMA] for first in halls[::HALLS_PER_CINEMA]]
    per_hall = (SHOWINGS - HOT_SHOWINGS) / HALLS
    others = [
        opening_of(f"cinema-{nth}", own, round(own.stop * per_hall) - round(own.start * per_hall))
        for nth, own in enumerate(cinemas)
    ]
    return opening_of(HOT, halls, max(1, round(HOT_SHOWINGS * size))), others


def schedule_body(opening: Opening, halls: Iterable[int], showings: Iterable[str]) -> Json:
    plans = {str(hall): seating(hall) for hall in halls}
    return {
        "title": opening.name,
        "opens_at": NOW.isoformat(),
        "closes_at": (NOW + timedelta(days=9)).isoformat(),
        "policy": {"capacity": 2_000, "admissions_per_minute": 600, "payment": "none", "only_while_seats_last": True},
        "plans": plans,
        "details": dict.fromkeys(plans, DETAILS),
        "showings": [{"showing": name, **opening.showings[name]} for name in showings],
    }


def in_parallel(work: Callable[[Any], object], items: Iterable[Any]) -> None:
    with ThreadPoolExecutor(CONNECTIONS) as pool:
        list(pool.map(work, items))


def psql(url: str, *statements: str) -> None:
    subprocess.run(["psql", "--quiet", url, *(f"--command={one}" for one in statements)], check=True)


class Deployment:
    """One instance of each role, with a topic and a database of their own."""

    def __init__(self, binary: str, name: str) -> None:
        self.binary, self.name, stack = binary, name, settings()
        self.data = tempfile.TemporaryDirectory()
        self.postgres = f"{stack['USHER_POSTGRES__URL'].rpartition('/')[0]}/{name}"
        self.env = stack | {
            "USHER_KAFKA__TOPIC": name,
            "USHER_KAFKA__GROUP": name,
            "USHER_POSTGRES__URL": self.postgres,
            "USHER_LIMITS__EXEMPT_NETWORKS": '["127.0.0.0/8"]',
            "USHER_TRACE__FILTER": "error",
        }
        self.roles: dict[str, Role] = {}
        self.connections = threading.local()
        # By partition: the position after the latest command, and an opening to ask the views about.
        self.written: dict[str, tuple[int, str]] = {}
        self.lock = threading.Lock()

    def clear_views(self) -> None:
        drop = f"DROP DATABASE IF EXISTS {self.name} WITH (FORCE)"
        psql(
            os.environ["USHER_POSTGRES__URL"], "SET client_min_messages = warning", drop, f"CREATE DATABASE {self.name}"
        )
        self.env["USHER_REDIS__PREFIX"] = f"week-{secrets.token_hex(4)}"
        subprocess.run([self.binary, "migrate"], env=self.env, check=True, stdout=subprocess.DEVNULL)

    def start(self, roles: list[str], directory: str = "data") -> None:
        for role in roles:
            self.roles[role] = Role(self.binary, role, self.env, f"{self.data.name}/{role}-{directory}")
        for role in roles:
            self.roles[role].wait_until_ready()

    def stop(self, roles: list[str]) -> None:
        for role in roles:
            self.roles[role].process.terminate()
        for role in roles:
            self.roles.pop(role).process.wait()

    def close(self) -> None:
        self.stop(list(self.roles))
        self.data.cleanup()

    def send(self, role: str, method: str, path: str, body: Json | None = None, key: str = OPERATOR_KEY) -> bytes:
        """Raises OSError unless the response is a success. Each thread keeps its connections."""
        port, own = self.roles[role].port, vars(self.connections)
        connection = own.pop(str(port), None) or HTTPConnection("127.0.0.1", port, timeout=PATIENCE_S)
        headers = {"Content-Type": "application/json", "Authorization": f"Bearer {key}"}
        connection.request(method, path, None if body is None else json.dumps(body).encode(), headers)
        response = connection.getresponse()
        content: bytes = response.read()
        own[str(port)] = connection
        if response.status >= 300:
            error = ConnectionError if response.status == 503 else OSError
            raise error(f"{method} {path}: {response.status} {content[:300]!r}")
        return content

    def retried(self, role: str, method: str, path: str, body: Json | None, key: str) -> bytes:
        """Like any client, tries again after a 503, or if the server has closed an idle connection."""
        for _ in range(TRIES - 1):
            with suppress(ConnectionError):
                return self.send(role, method, path, body, key)
            time.sleep(0.05)
        return self.send(role, method, path, body, key)

    def get(self, opening: str, path: str = "", key: str = OPERATOR_KEY) -> bytes:
        return self.retried("query", "GET", f"/v1/openings/{opening}{path}", None, key)

    def put(self, opening: str, path: str, body: Json, key: str = OPERATOR_KEY) -> None:
        answer = self.retried("command", "PUT", f"/v1/openings/{opening}{path}", body, key)
        partition, position = json.loads(answer)["as_of"].split(".")
        with self.lock:
            self.written[partition] = max((int(position), opening), self.written.get(partition, (0, "")))

    def join(self, opening: str) -> bytes:
        secret = secrets.token_bytes(32)
        self.put(opening, f"/tickets/{hashlib.sha256(secret).hexdigest()}", {}, secret_text(secret))
        return secret

    def wait_for_views(self) -> None:
        def has(position: int, opening: str) -> bool:
            views = json.loads(self.get(opening, "/views"))["views"]
            return VIEWS <= {name.replace("-", "_") for name, view in views.items() if view["position"] >= position}

        for written in self.written.values():
            wait_until(partial(has, *written), "the views")

    def cpu_s(self, roles: list[str]) -> float:
        return sum(self.roles[role].cpu_s() for role in roles)


def schedule_in_parts(usher: Deployment, opening: Opening) -> None:
    """As docs/http.md describes for an opening that does not fit in one request."""
    first, *later = opening.showings
    usher.put(opening.name, "", schedule_body(opening, opening.halls[:1], [first]))
    in_parallel(
        lambda hall: usher.put(opening.name, f"/plans/{hall}", {"seating": seating(hall), "details": DETAILS}),
        opening.halls[1:],
    )
    in_parallel(lambda name: usher.put(opening.name, f"/showings/{name}", opening.showings[name]), later)
    usher.wait_for_views()


def schedule_whole(usher: Deployment, openings: list[Opening]) -> None:
    in_parallel(lambda one: usher.put(one.name, "", schedule_body(one, one.halls, one.showings)), openings)
    usher.wait_for_views()


def hot_p99_ms(usher: Deployment, hot: Opening, others: list[Opening], seconds: float) -> float:
    """The median of several rounds, after one for warming up. Latency counts from when a request was due."""
    # Otherwise Postgres does this during the measurement.
    psql(usher.postgres, "VACUUM ANALYZE", "CHECKPOINT")
    visitors = [usher.join(HOT) for _ in range(100)]
    usher.wait_for_views()

    def position(_: Opening) -> object:
        secret = random.choice(visitors)
        return usher.get(HOT, f"/tickets/{hashlib.sha256(secret).hexdigest()}", secret_text(secret))

    def status(opening: Opening) -> object:
        return usher.get(opening.name, "?compact=true")

    def seat_map(opening: Opening) -> object:
        return usher.get(opening.name, f"/showings/s-{random.randrange(len(opening.showings))}/seats?compact=true")

    def hold(opening: Opening) -> None:
        wanted = {"showing": f"s-{random.randrange(len(opening.showings))}", "best": {"count": 2}}
        usher.put(opening.name, f"/holds/{uuid.uuid4()}", wanted)

    mix: list[Callable[[Opening], object]] = [lambda opening: usher.join(opening.name)] * 6
    mix += [position] * 6 + [status] * 4 + [seat_map] * 3 + [hold]

    def one_round() -> float:
        start, latencies = time.monotonic() + 0.1, []

        def connection(first: int) -> None:
            for nth in range(first, round(seconds * REQUESTS_PER_SECOND), CONNECTIONS):
                due = start + nth / REQUESTS_PER_SECOND
                time.sleep(max(0, due - time.monotonic()))
                random.choice(mix)(hot)
                latencies.append(time.monotonic() - due)

        def elsewhere() -> None:
            for nth in range(0, round(seconds * REQUESTS_PER_SECOND) if others else 0, OTHERS_EVERY):
                time.sleep(max(0, start + nth / REQUESTS_PER_SECOND - time.monotonic()))
                random.choice([status, seat_map, hold])(random.choice(others))

        with ThreadPoolExecutor(1) as background:
            traffic = background.submit(elsewhere)
            in_parallel(connection, range(CONNECTIONS))
            traffic.result()
        return 1_000 * quantiles(latencies, n=100)[-1]

    return median([one_round() for _ in range(ROUNDS + 1)][1:])


def timed(work: Callable[[], object]) -> float:
    start = time.monotonic()
    work()
    return time.monotonic() - start


def in_browser(usher: Deployment) -> Json:
    script = Path(__file__).with_name("week-pages.mjs")
    url = usher.roles["query"].url
    figures: Json = json.loads(subprocess.check_output(["node", str(script), url, HOT], env=usher.env))
    return figures


def measure(usher: Deployment, size: float, seconds: float, has_browser: bool) -> tuple[Figures, float, float]:
    """The figures that may grow with the size, and the hot opening's p99 alone and among the week."""
    hot, others = week(size)
    figures: Figures = {}
    usher.clear_views()
    usher.start(ROLES)
    scheduling_s, cpu_s = timed(lambda: schedule_in_parts(usher, hot)), usher.cpu_s(ROLES)
    alone = hot_p99_ms(usher, hot, [], seconds)
    cpu_s -= usher.cpu_s(ROLES)
    figures["Scheduling", "s"] = scheduling_s + timed(lambda: schedule_whole(usher, others))
    figures["CPU time of scheduling", "s"] = cpu_s + usher.cpu_s(ROLES)
    among = hot_p99_ms(usher, hot, others, seconds)
    if has_browser:
        figures |= {(what, "s"): value for what, value in in_browser(usher).items()}
    figures |= {(f"Peak memory of {role}", "MB"): usher.roles[role].peak_memory_mb() for role in ROLES}

    def serve_again(roles: list[str]) -> None:
        # With an empty data directory, as in a new container, `command` has no snapshot and replays the log.
        usher.start(roles, directory="new")
        wait_until(lambda: bool(usher.join(HOT)), "a join")
        usher.wait_for_views()

    usher.stop(ROLES)
    figures["Restart", "s"] = timed(lambda: serve_again(ROLES))
    figures["CPU time of a restart", "s"] = usher.cpu_s(ROLES)
    seats = count_seats(usher)
    usher.stop(ROLES[1:])
    usher.clear_views()
    figures["View rebuild", "s"] = timed(lambda: serve_again(ROLES[1:]))
    figures["CPU time of a view rebuild", "s"] = usher.cpu_s(["projector"])
    expected = 200 * sum(len(opening.showings) for opening in [hot, *others])
    if not seats == count_seats(usher) == expected:
        sys.exit(f"expected {expected} seats, found {seats} before the rebuild and {count_seats(usher)} after it")
    return figures, alone, among


def count_seats(usher: Deployment) -> int:
    listed = json.loads(usher.retried("query", "GET", "/v1/openings?compact=true", None, OPERATOR_KEY))["openings"]
    return sum(sum(status["seats"].values()) for status in listed)


def compared(tenth: Figures, full: Figures, alone: float, among: float) -> Iterator[Json]:
    for (what, unit), value in full.items():
        against = f"{what}, a chain's week against a tenth"
        yield {"what": against, "usher": value, "baseline": tenth[what, unit], "unit": unit, "at_most": MAX_GROWTH}
    what = "p99 of the hot opening, among the week against alone"
    yield {"what": what, "usher": among, "baseline": alone, "unit": "ms", "at_most": MAX_SLOWDOWN}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("binary", help="the usher binary to measure")
    parser.add_argument("--size", type=float, default=1, help="fraction of the week to take as the full size")
    parser.add_argument("--seconds", type=float, default=10, help="length of a round of requests")
    parser.add_argument("--no-browser", action="store_true", help="leave out the picker and the console")
    options = parser.parse_args()
    runs = []
    # The tenth gets a tenth of the requests too, so that all of its data is a tenth.
    for share in (0.1, 1):
        with closing(Deployment(options.binary, f"week_{secrets.token_hex(4)}")) as usher:
            runs.append(measure(usher, options.size * share, options.seconds * share, not options.no_browser))
    (tenth, _, _), (full, alone, among) = runs
    write_figures(compared(tenth, full, alone, among))


if __name__ == "__main__":
    main()
