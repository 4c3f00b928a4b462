#!/usr/bin/env python3
"""Smoke test for any usher deployment: one sale, from the queue to the door and the audit.

It schedules its own opening, `smoke-...`, and closes it at the end. Opening ids are permanent, so
every run leaves one closed opening in the log.

environment:
  USHER_AUTH__OPERATOR_KEY, USHER_AUTH__MERCHANT_KEY   API keys of the deployment
  SMOKE_WEBHOOK_SECRET   secret of a receiver in `webhooks.receivers` whose URL reaches --webhook-port
  other USHER_ settings  passed on to `usher audit`; `--log kafka` needs them
"""

import argparse
import base64
import hashlib
import hmac
import json
import os
import secrets
import subprocess
import sys
import tempfile
import threading
import time
import uuid
from collections.abc import Callable, Container
from dataclasses import asdict, dataclass
from datetime import UTC, datetime, timedelta
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any
from urllib.error import HTTPError
from urllib.request import Request, urlopen

Json = dict[str, Any]

# The longest that one step may take.
TIMEOUT_S = 120
POLL_S = 0.1
SHOWING = "evening"


class SmokeError(Exception):
    """The deployment did not behave as expected."""


def require(condition: object, message: str) -> None:
    if not condition:
        raise SmokeError(message)


def passed(step: str) -> None:
    print(f"ok  {step}", flush=True)


def wait_for(what: str, condition: Callable[[], bool]) -> None:
    deadline = time.monotonic() + TIMEOUT_S
    while not condition():
        require(time.monotonic() < deadline, f"timed out after {TIMEOUT_S} s waiting for {what}")
        time.sleep(POLL_S)


def from_environment(name: str) -> str:
    require(os.environ.get(name), f"{name} is not set; see --help")
    return os.environ[name]


def signing_key_id(token: str) -> str:
    header = json.loads(base64.urlsafe_b64decode(token.split(".")[0] + "=="))
    return str(header["kid"])


def send(request: Request) -> tuple[int, bytes]:
    try:
        with urlopen(request, timeout=TIMEOUT_S) as response:
            return response.status, response.read()
    except HTTPError as response:
        return response.code, response.read()
    except OSError as error:
        raise SmokeError(f"{request.method} {request.full_url}: {error}") from error


@dataclass(frozen=True)
class Deployment:
    queries: str
    commands: str
    binary: str
    log: str
    operator: str
    merchant: str

    def call(self, route: str, key: str = "", body: Json | None = None, expect: Container[int] = (200, 201)) -> Json:
        """Sends a `route` like `GET /v1/keys`. Repeats it after a 503, as the API asks of clients."""
        method, path = route.split(" ")
        base = self.queries if method == "GET" and not path.startswith("/.well-known/") else self.commands
        headers = {"Content-Type": "application/json", "Idempotency-Key": str(uuid.uuid4())}
        if key:
            headers["Authorization"] = f"Bearer {key}"
        request = Request(base + path, None if body is None else json.dumps(body).encode(), headers, method=method)
        deadline = time.monotonic() + TIMEOUT_S
        status, content = send(request)
        while status == 503 and time.monotonic() < deadline:
            time.sleep(POLL_S)
            status, content = send(request)
        require(status in expect, f"{route}: expected {expect}, got {status} {content[:500].decode(errors='replace')}")
        document: Json = json.loads(content)
        return document

    def accepts(self, key: str) -> bool:
        """Whether the instances for both queries and commands accept an API key."""
        return not any(self._rejections(key))

    def rejects(self, key: str) -> bool:
        return all(self._rejections(key))

    def _rejections(self, key: str) -> list[bool]:
        responses = (self.call(f"{method} /v1/vitals", key, expect=(200, 401)) for method in ("GET", "POST"))
        return [response.get("status") == 401 for response in responses]

    def audit(self, *arguments: str) -> None:
        command = [self.binary, "audit", *arguments, "--log", self.log]
        result = subprocess.run(command, capture_output=True, text=True, timeout=TIMEOUT_S, check=False)
        require(
            result.returncode == 0, f"{' '.join(command)}: exit {result.returncode}\n{result.stdout}{result.stderr}"
        )
        passed(f"audit {arguments[0]}")

    def audit_receipt(self, receipt: str) -> None:
        """Verifies a receipt as an outsider does: with the keys that the deployment publishes."""
        with tempfile.TemporaryDirectory() as directory:
            receipts, keys = Path(directory, "receipt.txt"), Path(directory, "keys.json")
            receipts.write_text(receipt)
            keys.write_text(json.dumps(self.call("GET /.well-known/usher-receipts.json")))
            self.audit("receipt", str(receipts), "--keys", str(keys))


class Shop(ThreadingHTTPServer):
    """Receives webhooks and verifies their Standard Webhooks signatures."""

    def __init__(self, port: int, secret: str) -> None:
        self.secret = base64.b64decode(secret.removeprefix("whsec_"))
        self.events: list[Json] = []
        self.saw_bad_signature = False
        super().__init__(("127.0.0.1", port), WebhookHandler)
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def has_confirmation(self, booking: str) -> bool:
        require(not self.saw_bad_signature, "a webhook's signature does not match SMOKE_WEBHOOK_SECRET")
        return any(it["type"] == "booking.confirmed" and it["data"]["booking"] == booking for it in self.events)


class WebhookHandler(BaseHTTPRequestHandler):
    server: Shop

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        signed = f"{self.headers['webhook-id']}.{self.headers['webhook-timestamp']}.".encode() + body
        signature = "v1," + base64.b64encode(hmac.digest(self.server.secret, signed, "sha256")).decode()
        is_valid = signature in self.headers.get("webhook-signature", "").split()
        self.send_response_only(204 if is_valid else 401)
        self.end_headers()
        if is_valid:
            self.server.events.append(json.loads(body))
        else:
            self.server.saw_bad_signature = True


@dataclass(frozen=True)
class Sale:
    """The ids and credentials from a completed purchase, for later verification."""

    opening: str
    booking: str
    seat: str
    as_of: str
    code: str
    receipt: str
    pass_key: Json
    # The id of its check-in is chosen in advance, so that verifying twice is an idempotent repeat.
    check_in: str


def schedule(usher: Deployment) -> str:
    opening, now = f"smoke-{secrets.token_hex(6)}", datetime.now(UTC)
    rows = [{"seats": [{"seat_guid": f"A{number}", "category": "All"} for number in range(1, 5)]}]
    tomorrow = (now + timedelta(days=1)).isoformat()
    body = {
        "title": "Smoke test",
        "opens_at": now.isoformat(),
        "closes_at": (now + timedelta(hours=1)).isoformat(),
        "policy": {"payment": "merchant"},
        # A hall of its own overlaps neither an earlier smoke test nor a real showing.
        "plans": {"hall": {"name": opening, "categories": [{"name": "All"}], "zones": [{"rows": rows}]}},
        "showings": [{"showing": SHOWING, "title": "Evening", "starts_at": tomorrow, "plan": "hall"}],
    }
    usher.call(f"PUT /v1/openings/{opening}", usher.operator, body)
    passed(f"schedule {opening}")
    return opening


def sell(usher: Deployment, shop: Shop, opening: str, seat: str) -> Sale:
    base, raw = f"/v1/openings/{opening}", secrets.token_bytes(32)
    secret, ticket = base64.urlsafe_b64encode(raw).decode().rstrip("="), hashlib.sha256(raw).hexdigest()
    hold, payment, booking, check_in_id = (str(uuid.uuid4()) for _ in range(4))

    joined = usher.call(f"PUT {base}/tickets/{ticket}")["as_of"]
    wait_for("admission", lambda: usher.call(f"GET {base}/tickets/{ticket}?after={joined}")["state"] == "admitted")
    receipt = usher.call(f"POST {base}/tickets/{ticket}/receipt", secret, {})["receipt"]
    passed("join, admission, receipt")

    entry_pass = usher.call(f"PUT {base}/tickets/{ticket}/entry", secret)["pass"]
    published = {key["kid"]: key for key in usher.call("GET /.well-known/jwks.json")["keys"]}
    key_id = signing_key_id(entry_pass)
    require(key_id in published, f"the pass is signed by key {key_id}, which is not published")
    usher.call(f"PUT {base}/holds/{hold}", entry_pass, {"showing": SHOWING, "seats": [seat]})
    passed("pass, hold")

    usher.call(f"PUT {base}/holds/{hold}/payments/{payment}", usher.merchant)
    paid = {"hold": hold, "payment_reference": payment, "seats": [seat]}
    booked = usher.call(f"PUT {base}/bookings/{booking}", usher.merchant, paid)
    wait_for("the webhook booking.confirmed", lambda: shop.has_confirmation(booking))
    passed("payment, signed webhook")

    door = usher.call(f"POST {base}/bookings/{booking}/code", secret, {})
    # Every QR code starts with the seven dark modules of a finder pattern.
    require(door["qr"].startswith("M0 0.5h7"), "the door code has no QR image")
    passed("QR code")
    sale = Sale(opening, booking, seat, booked["as_of"], door["code"], receipt, published[key_id], check_in_id)
    require_listed(usher, sale)
    return sale


def require_listed(usher: Deployment, sale: Sale) -> None:
    listed = usher.call(f"GET /v1/openings/{sale.opening}/bookings?after={sale.as_of}", usher.operator)["bookings"]
    found = [(row["state"], row["seats"]) for row in listed if row["booking"] == sale.booking]
    require(found == [("booked", [sale.seat])], f"booking {sale.booking} of seat {sale.seat} is not in {listed}")
    passed("booking listed")


def check_in(usher: Deployment, sale: Sale) -> None:
    arrival = {"code": sale.code, "showing": SHOWING}
    usher.call(f"PUT /v1/openings/{sale.opening}/check-ins/{sale.check_in}?unpaid=admit", usher.operator, arrival)
    passed("check-in")


def require_used(usher: Deployment, sale: Sale) -> None:
    route = f"PUT /v1/openings/{sale.opening}/check-ins/{uuid.uuid4()}"
    problem = usher.call(route, usher.operator, {"code": sale.code}, expect=(409,))
    require(problem["type"] == "urn:usher:problem:already-in", f"a used code got {problem}")
    passed("used code refused")


def save(usher: Deployment, used: Sale, unused: Sale, file: Path) -> None:
    active, revoked = (
        usher.call("POST /v1/keys", usher.operator, {"name": f"{used.opening}-{name}", "role": "reader"})
        for name in ("active", "revoked")
    )
    wait_for("the new keys to be accepted", lambda: usher.accepts(active["key"]) and usher.accepts(revoked["key"]))
    usher.call(f"DELETE /v1/keys/{revoked['name']}", usher.operator)
    wait_for("the revoked key to be rejected", lambda: usher.rejects(revoked["key"]))
    saved = {"used": asdict(used), "unused": asdict(unused), "key": active["key"], "revoked_key": revoked["key"]}
    file.touch(0o600)
    file.write_text(json.dumps(saved, indent=2) + "\n")
    passed(f"saved {file}")


def verify(usher: Deployment, file: Path) -> None:
    saved = json.loads(file.read_text())
    used, unused = Sale(**saved["used"]), Sale(**saved["unused"])
    require(usher.rejects(saved["revoked_key"]), "the revoked API key is accepted again")
    require(usher.accepts(saved["key"]), "the saved API key is rejected")
    published = usher.call("GET /.well-known/jwks.json")["keys"]
    require(used.pass_key in published, f"pass key {used.pass_key['kid']} is no longer published")
    passed("API keys, pass key")
    require_listed(usher, used)
    require_listed(usher, unused)
    require_used(usher, used)
    check_in(usher, unused)
    usher.audit_receipt(f"{used.receipt}\n{unused.receipt}\n")
    passed(f"verified {file}")


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    add = parser.add_argument
    add("--url", required=True, help="the proxy, `serve`, or a `query` instance")
    add("--commands", metavar="URL", help="a `command` instance, if --url takes no commands")
    add("--usher", metavar="BINARY", required=True, help="the binary that runs `audit`")
    add("--log", metavar="PLACE", required=True, help="the log, as `usher audit --log` takes it")
    add("--webhook-port", metavar="N", type=int, required=True, help="receive webhooks on this port of 127.0.0.1")
    add("--save", metavar="FILE", type=Path, help="leave bookings and API keys behind, and record them for --verify")
    add("--verify", metavar="FILE", type=Path, action="append", help="first check what --save recorded (repeatable)")
    return parser.parse_args()


def main() -> None:
    options = parse_arguments()
    usher = Deployment(
        queries=options.url.rstrip("/"),
        commands=(options.commands or options.url).rstrip("/"),
        binary=options.usher,
        log=options.log,
        operator=from_environment("USHER_AUTH__OPERATOR_KEY"),
        merchant=from_environment("USHER_AUTH__MERCHANT_KEY"),
    )
    shop = Shop(options.webhook_port, from_environment("SMOKE_WEBHOOK_SECRET"))
    for file in options.verify or []:
        verify(usher, file)
    opening = schedule(usher)
    sale = sell(usher, shop, opening, "A1")
    check_in(usher, sale)
    require_used(usher, sale)
    if options.save:
        save(usher, sale, sell(usher, shop, opening, "A2"), options.save)
    usher.call(f"POST /v1/openings/{opening}/close", usher.operator)
    usher.audit_receipt(sale.receipt)
    usher.audit("check")
    print("smoke test passed")


if __name__ == "__main__":
    try:
        main()
    except (SmokeError, OSError, ValueError, subprocess.TimeoutExpired) as failure:
        sys.exit(f"smoke test failed: {failure}")
