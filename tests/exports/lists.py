"""In a list as a workbook, a spreadsheet finds references and seats as they were written, and amounts as numbers."""

import io
import json
import os
import socket
import subprocess
import sys
import tempfile
import time
import urllib.error
import urllib.request
import uuid
from datetime import UTC, datetime, timedelta

import openpyxl

KEY = "operator-key-operator-key-operator-key"
REFERENCES = {"3-7": "12345678901234567890123", "1E5": "=1+1"}

with socket.socket() as spare:
    spare.bind(("127.0.0.1", 0))
    ADDRESS = f"127.0.0.1:{spare.getsockname()[1]}"


def send(method, path, body=None):
    headers = {"authorization": f"Bearer {KEY}", "content-type": "application/json"}
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(f"http://{ADDRESS}{path}", data, headers, method=method)
    with urllib.request.urlopen(request, timeout=30) as response:
        return response.read()


def wait_until_ready():
    deadline = time.monotonic() + 60
    while True:
        try:
            return send("GET", "/health/ready")
        except urllib.error.URLError:
            if time.monotonic() > deadline:
                raise
            time.sleep(0.05)


def put(path, body):
    return json.loads(send("PUT", f"/v1/openings/gala{path}", body))


def sell():
    """Books each seat at the box office, and returns the last position in the log."""
    now = datetime.now(UTC)
    row = {"row_number": "3", "seats": [{"seat_guid": seat, "category": "Stalls"} for seat in REFERENCES]}
    tomorrow = (now + timedelta(days=1)).isoformat()
    opening = {
        "title": "Gala",
        "opens_at": now.isoformat(),
        "closes_at": tomorrow,
        "policy": {"capacity": 10},
        "plans": {"hall": {"name": "Hall", "categories": [{"name": "Stalls"}], "zones": [{"rows": [row]}]}},
        "details": {"hall": {"category_prices": {"Stalls": {"amount": 1950, "currency": "EUR"}}}},
        "showings": [{"showing": "evening", "title": "Evening", "starts_at": tomorrow, "plan": "hall"}],
    }
    put("", opening)
    for seat, reference in REFERENCES.items():
        hold = put(f"/holds/{uuid.uuid4()}", {"showing": "evening", "seats": [seat]})["hold"]
        booking = put(f"/bookings/{uuid.uuid4()}", {"hold": hold, "payment_reference": reference})
    return booking["as_of"]


def cells(name, after):
    book = openpyxl.load_workbook(io.BytesIO(send("GET", f"/v1/openings/gala/{name}?format=xlsx&after={after}")))
    header, *rows = book[name].iter_rows()
    return [{title.value: cell for title, cell in zip(header, row, strict=True)} for row in rows]


with tempfile.TemporaryDirectory() as folder:
    settings = {"USHER_AUTH__OPERATOR_KEY": KEY, "USHER_HTTP__LISTEN": ADDRESS}
    command = [sys.argv[1], "serve"]
    with subprocess.Popen(command, cwd=folder, env=os.environ | settings, stderr=subprocess.DEVNULL) as usher:
        try:
            wait_until_ready()
            as_of = sell()
            bookings = cells("bookings", as_of)
            assert {row["seats"].value: row["payment_reference"].value for row in bookings} == REFERENCES
            assert {row["payment_reference"].data_type for row in bookings} == {"s"}, "a formula"
            assert [row["amount"].value for row in bookings] == [19.5, 19.5]
            assert len(cells("holds", as_of)) == len(REFERENCES)
            assert cells("refunds", as_of) == []
        finally:
            usher.terminate()
