"""usher's HTTP API, as visitors and staff use it."""

import base64
import hashlib
import json
import os
import time
import urllib.error
import urllib.request
import uuid
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from email.message import Message
from typing import Any

from processes import until

# The operator API key. The root modules' Terraform tests configure its hash.
OPERATOR = "an-operator-key-for-this-test-alone"
# The Unix time of the first round of drand's beacon, which has one every three seconds.
QUICKNET_GENESIS = 1692803367
DAY_S = 86400


@dataclass(frozen=True)
class Response:
    """A response of any status."""

    status: int
    headers: Message
    body: bytes

    def json(self) -> Any:
        """The body of a successful response."""
        assert self.status < 300, self
        return json.loads(self.body)


def request(
    method: str, url: str, body: object = None, key: str = "", headers: dict[str, str] | None = None
) -> Response:
    headers = (
        {"Content-Type": "application/json"} | ({"Authorization": f"Bearer {key}"} if key else {}) | (headers or {})
    )
    data = None if body is None else json.dumps(body).encode()
    try:
        response = urllib.request.urlopen(urllib.request.Request(url, data, headers, method=method), timeout=30)
    except urllib.error.HTTPError as error:
        response = error
    with response:
        return Response(response.status, response.headers, response.read())


def in_seconds(seconds: float) -> str:
    return (datetime.now(UTC) + timedelta(seconds=seconds)).isoformat()


class Openings:
    """An operator's openings in the deployment at a URL. Each opening is represented by its own URL."""

    def __init__(self, url: str) -> None:
        self.url = f"{url}/v1/openings"
        self.scheduled: list[str] = []

    def add(self, name: str) -> str:
        self.scheduled.append(f"{self.url}/{name}")
        return self.scheduled[-1]

    def draft(self, opens_in_s: float = 2, seats: int = 20, *, has_beacon: bool = False, **policy: Any) -> Any:
        """An opening with the seats S0, S1 and so on, in a hall of its own."""
        rows = [
            {"seats": [{"seat_guid": f"S{seat}", "category": "All"} for seat in range(first, min(first + 20, seats))]}
            for first in range(0, seats, 20)
        ]
        hall = {"name": f"Hall {uuid.uuid4().hex}", "categories": [{"name": "All"}], "zones": [{"rows": rows}]}
        beacon_round = int(time.time() + opens_in_s + 60 - QUICKNET_GENESIS) // 3
        round_at = datetime.fromtimestamp(QUICKNET_GENESIS + 3 * (beacon_round - 1), UTC).isoformat()
        return {
            "title": "A concert",
            "opens_at": in_seconds(opens_in_s),
            "closes_at": in_seconds(2 * DAY_S),
            "policy": {"capacity": 200, "payment": "none", "only_while_seats_last": False} | policy,
            "plans": {"hall": hall},
            "showings": [
                {"showing": "evening", "title": "Evening", "starts_at": in_seconds(3 * DAY_S), "plan": "hall"}
            ],
        } | (
            {"beacon": {"source": "drand-quicknet", "round": beacon_round, "round_at": round_at}} if has_beacon else {}
        )

    def schedule(self, name: str = "", **draft: Any) -> str:
        """Schedules an opening, and waits until it is listed."""
        opening = self.add(name or f"concert-{uuid.uuid4().hex[:8]}")
        self.all_listed(after=self.command("PUT", opening, self.draft(**draft))["as_of"])
        return opening

    def command(self, method: str, url: str, body: object = None) -> Any:
        return request(method, url, body, OPERATOR, {"Idempotency-Key": str(uuid.uuid4())}).json()

    def all_listed(self, after: str = "0.0") -> dict[str, Any]:
        """The status of each opening that is not closed, once the view has reached `after`.

        It reads the same pages as the `ahead` function. usher caches each query for a second, so the function could
        otherwise still get an older list.
        """
        url = f"{self.url}?closed=false&compact=true&rehearsals=true&limit=100&after={after}"
        until(lambda: b"view-behind" not in request("GET", url).body, f"the view to reach {after}")

        pages = [request("GET", url).json()]
        while cursor := pages[-1].get("next"):
            pages.append(request("GET", f"{url}&cursor={cursor}").json())
        return {f"{self.url}/{it['opening']}": it for page in pages for it in page["openings"]}

    def listed(self, opening: str) -> Any:
        return self.all_listed()[opening]

    def join(self, opening: str, visitors: int, **counts: int) -> None:
        """Joins `visitors` new visitors, and waits until the opening's entry in the list of openings shows `counts`."""
        for _ in range(visitors):
            Visitor(opening).join().json()
        until(lambda: self.listed(opening).items() >= counts.items(), f"{counts} in {opening}")

    def close_all(self) -> None:
        while self.scheduled:
            self.command("POST", f"{self.scheduled.pop()}/close")
        until(lambda: not self.all_listed(), "the openings to close")


class Visitor:
    """A visitor of the opening at a URL."""

    def __init__(self, opening: str) -> None:
        secret = os.urandom(32)
        self.opening, self.secret = opening, base64.urlsafe_b64encode(secret).decode().rstrip("=")
        self.ticket = f"{opening}/tickets/{hashlib.sha256(secret).hexdigest()}"

    def join(self, headers: dict[str, str] | None = None) -> Response:
        return request("PUT", self.ticket, headers=headers)

    def enter(self) -> None:
        """Joins, and waits for admission."""
        self.join().json()
        until(lambda: request("PUT", f"{self.ticket}/entry", key=self.secret).status != 403, "admission")

    def hold(self, seat: str) -> tuple[str, Response]:
        """Enters the seat window and requests a hold of `seat`. Returns the hold's id and the response."""
        self.enter()
        hold = str(uuid.uuid4())
        return hold, request(
            "PUT", f"{self.opening}/holds/{hold}", {"showing": "evening", "seats": [seat]}, self.secret
        )

    def buy(self, seat: str) -> str:
        """Books the seat, and returns the text of the ticket's QR code."""
        hold, held = self.hold(seat)
        held.json()
        booking = f"{self.opening}/bookings/{uuid.uuid4()}"
        request("PUT", booking, {"hold": hold, "payment_reference": "none"}, self.secret).json()
        return str(request("POST", f"{booking}/code", key=self.secret).json()["code"])


def scan(opening: str, code: str) -> Response:
    arrival = {"code": code, "showing": "evening"}
    return request("PUT", f"{opening}/check-ins/{uuid.uuid4()}?unpaid=admit", arrival, OPERATOR)
