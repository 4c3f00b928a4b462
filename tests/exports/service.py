"""A running `usher serve` in which the box office sells seats."""

import json
import os
import socket
import subprocess
import tempfile
import time
import urllib.error
import urllib.request
import uuid
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from pathlib import Path

KEY = "operator-key-operator-key-operator-key"
REFERENCES = {"3-7": "12345678901234567890123", "1E5": "=1+1"}

with socket.socket() as probe:
    probe.bind(("127.0.0.1", 0))
    ADDRESS = f"127.0.0.1:{probe.getsockname()[1]}"


def send(method, path, body=None, key=KEY):
    headers = {"authorization": f"Bearer {key}", "content-type": "application/json"}
    headers["idempotency-key"] = str(uuid.uuid4())
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(f"http://{ADDRESS}{path}", data, headers, method=method)
    try:
        with urllib.request.urlopen(request, timeout=30) as response:
            return response.read()
    except urllib.error.HTTPError as error:
        error.msg = f"{method} {path}: {error.read().decode()}"
        raise


def until(what, attempt):
    """Calls `attempt` until it returns a true value, for up to a minute. A failed request counts as false."""
    deadline = time.monotonic() + 60
    while True:
        try:
            if result := attempt():
                return result
        except urllib.error.URLError as error:
            result = error
        assert time.monotonic() < deadline, f"timed out waiting for {what}: {result}"
        time.sleep(0.05)


def put(opening, path, body):
    return json.loads(send("PUT", f"/v1/openings/{opening}{path}", body))


def sell(name, opens_in=timedelta(), rehearsal=False):
    """Creates an opening, books each seat at the box office, and returns the last position in the log."""
    now = datetime.now(UTC)
    row = {"row_number": "3", "seats": [{"seat_guid": seat, "category": "Stalls"} for seat in REFERENCES]}
    tomorrow = (now + timedelta(days=1)).isoformat()
    hall = {"name": f"Hall of {name}", "categories": [{"name": "Stalls"}], "zones": [{"rows": [row]}]}
    opening = {
        "title": "Gala",
        "rehearsal": rehearsal,
        "opens_at": (now + opens_in).isoformat(),
        "closes_at": tomorrow,
        "policy": {"capacity": 10},
        "plans": {"hall": hall},
        "details": {"hall": {"category_prices": {"Stalls": {"amount": 1950, "currency": "EUR"}}}},
        "showings": [{"showing": "evening", "title": "Evening", "starts_at": tomorrow, "plan": "hall"}],
    }
    put(name, "", opening)
    for seat, reference in REFERENCES.items():
        hold = put(name, f"/holds/{uuid.uuid4()}", {"showing": "evening", "seats": [seat]})["hold"]
        booking = put(name, f"/bookings/{uuid.uuid4()}", {"hold": hold, "payment_reference": reference})
    return booking["as_of"]


@contextmanager
def serving(binary, role="serve", **extra_settings):
    """Runs `serve`, or another role, with extra environment variables, and yields its working directory."""
    settings = os.environ | {"USHER_AUTH__OPERATOR_KEY": KEY, "USHER_HTTP__LISTEN": ADDRESS} | extra_settings
    with (
        tempfile.TemporaryDirectory() as folder,
        subprocess.Popen([binary, role], cwd=folder, env=settings, stderr=subprocess.DEVNULL) as usher,
    ):
        try:
            until(role, lambda: send("GET", "/health/ready"))
            yield Path(folder)
        finally:
            usher.terminate()
