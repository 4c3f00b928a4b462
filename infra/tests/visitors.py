"""usher's HTTP API, as visitors and staff use it."""

import base64
import hashlib
import json
import os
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


def schedule(opening: str, seats: int = 20) -> None:
    """Schedules the opening at this URL. It opens in two seconds, with the seats S0, S1 and so on."""
    now = datetime.now(UTC)
    rows = [
        {"seats": [{"seat_guid": f"S{seat}", "category": "All"} for seat in range(first, first + 20)]}
        for first in range(0, seats, 20)
    ]
    body = {
        "title": "A concert",
        "opens_at": (now + timedelta(seconds=2)).isoformat(),
        "closes_at": (now + timedelta(hours=1)).isoformat(),
        "policy": {"capacity": 200, "payment": "none"},
        "plans": {"hall": {"name": "Hall", "categories": [{"name": "All"}], "zones": [{"rows": rows}]}},
        "showings": [
            {
                "showing": "evening",
                "title": "Evening",
                "starts_at": (now + timedelta(hours=2)).isoformat(),
                "plan": "hall",
            }
        ],
    }
    request("PUT", opening, body, OPERATOR).json()


class Visitor:
    """A visitor of the opening at a URL."""

    def __init__(self, opening: str) -> None:
        secret = os.urandom(32)
        self.opening, self.secret = opening, base64.urlsafe_b64encode(secret).decode().rstrip("=")
        self.ticket = f"{opening}/tickets/{hashlib.sha256(secret).hexdigest()}"

    def join(self, headers: dict[str, str] | None = None) -> Response:
        return request("PUT", self.ticket, headers=headers)

    def hold(self, seat: str) -> tuple[str, Response]:
        """Joins, waits for admission and asks for the seat."""
        self.join().json()
        until(lambda: request("PUT", f"{self.ticket}/entry", key=self.secret).status != 403, "admission")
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
    return request("PUT", f"{opening}/check-ins/{uuid.uuid4()}", {"code": code}, OPERATOR)
