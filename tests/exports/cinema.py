"""A cinema chain's sales, small enough to add up by hand.

`cinema.py USHER DIR FORMAT...` plays them on `usher serve`, and exports them to DIR.

In `premiere`, Standard seats cost 12,000 won (9,000 for youths), and Prime seats 15,000:

    Dune, Gangnam      24 pairs of an adult and a youth, and 4 groups of three in Prime. Staff sell one box seat.
                       5 youths cancel, and 2 of them have their money back. One pair pays twice. 15 guests check in.
                       4 visitors ask for the taken seat A-7, hold another, and leave. Only they state a venue.
    Dune, Busan        10 single adults. A kiosk sells 2 youth seats.
    Parasite, Gangnam  3 pairs. The showing is then cancelled.

Two more visitors never enter. `encore` and `rehearsal-1` reuse the showing ids, and sell 2 pairs and 1 pair.
One of `encore`'s buyers waits for Busan, is called, and books in Gangnam after all.
`preview` has not opened yet.
"""

import base64
import hashlib
import json
import secrets
import subprocess
import sys
import tempfile
import urllib.error
import uuid
from datetime import UTC, datetime, timedelta
from pathlib import Path

from service import KEY, send, serving, until

PAIRS = [(f"{row}-{seat}", f"{row}-{seat + 1}") for row in "DCAB" for seat in (5, 7, 3, 9, 1, 11)]


def won(amount):
    return {"amount": amount, "currency": "KRW"}


def create_key(name, role):
    return json.loads(send("POST", "/v1/keys", {"name": name, "role": role}))["key"]


def seating(name, rows):
    def row(name, numbers, category):
        seats = [{"seat_guid": f"{name}-{n}", "seat_number": str(n), "category": category} for n in numbers]
        return {"row_number": name, "seats": seats}

    stalls = [row(name, range(1, 13), "Prime" if name == "E" else "Standard") for name in rows]
    zones = [{"name": "Stalls", "rows": stalls}, {"name": "Balcony", "rows": [row("Box", "ab", "Prime")]}]
    return {"name": name, "categories": [{"name": "Standard"}, {"name": "Prime"}], "zones": zones}


class Sale:
    """One opening, as its visitors, staff and kiosk use it."""

    def __init__(self, opening, week=0, opens_in=timedelta(), rehearsal=False):
        self.path, now = f"/v1/openings/{opening}", datetime.now(UTC)
        tomorrow = (now + timedelta(days=1)).isoformat()
        prices = {
            "category_prices": {"Standard": won(12_000), "Prime": won(15_000)},
            "ticket_types": [{"name": "Adult"}, {"name": "Youth", "category_prices": {"Standard": won(9_000)}}],
        }
        showings = [
            {"showing": "fri-gangnam", "title": "Dune", "venue": "Gangnam", "plan": "gangnam-1"},
            {"showing": "fri-busan", "title": "Dune", "venue": "Busan", "plan": "busan-2"},
            {"showing": "sat-gangnam", "title": "Parasite", "venue": "Gangnam", "plan": "gangnam-1"},
        ]
        schedule = {
            "title": opening.capitalize(),
            "rehearsal": rehearsal,
            "opens_at": (now + opens_in).isoformat(),
            "closes_at": tomorrow,
            "policy": {"enter_within_s": 3600},
            "plans": {"gangnam-1": seating("Hall 1", "ABCDEF"), "busan-2": seating("Hall 2", "AB")},
            "details": {"gangnam-1": prices, "busan-2": prices},
            "showings": [
                showing | {"starts_at": (now + timedelta(weeks=week, days=day)).isoformat()}
                for showing, day in zip(showings, [1, 1, 2], strict=True)
            ],
        }
        until("a writer", lambda: self.call("PUT", "", schedule))
        self.shop = create_key(f"shop-{opening}", "merchant")

    def call(self, method, path, body=None, key=KEY):
        return json.loads(send(method, self.path + path, body, key))

    def refused(self, problem, action):
        try:
            action()
        except urllib.error.HTTPError as error:
            assert f"urn:usher:problem:{problem}" in error.msg, error
        else:
            raise AssertionError(f"not refused with {problem}")

    def join(self):
        """Returns a new visitor's path and secret."""
        secret = secrets.token_bytes(32)
        path = f"/tickets/{hashlib.sha256(secret).hexdigest()}"
        key = base64.urlsafe_b64encode(secret).rstrip(b"=").decode()
        self.call("PUT", path, key=key)
        return path, key

    def enter(self, visitor, venue=None):
        path, key = visitor
        query = f"?venue={venue}" if venue else ""
        until("an admission", lambda: self.call("PUT", f"{path}/entry{query}", key=key))
        return key

    def hold(self, key, showing, adults, youths=()):
        body = {"showing": showing, "seats": [*adults, *youths], "ticket_types": dict.fromkeys(youths, "Youth")}
        return self.call("PUT", f"/holds/{uuid.uuid4()}", body, key)

    def pay(self, hold, key=None):
        body = {"hold": hold["hold"], "seats": hold["seats"], "payment_reference": secrets.token_hex(8)}
        return self.call("PUT", f"/bookings/{uuid.uuid4()}", body, key or self.shop)

    def is_cancelled(self, booking):
        """Whether the booking is cancelled. Asks by repeating the confirmation, which needs no `query` role."""
        body = {name: booking[name] for name in ("hold", "seats", "payment_reference")}
        return self.call("PUT", f"/bookings/{booking['booking']}", body, self.shop)["state"] == "cancelled"

    def sell(self, orders):
        """Sells each order, a tuple (showing, adult seats, youth seats), to a new visitor. Returns the bookings."""
        visitors = [self.join() for _ in orders]
        return [self.pay(self.hold(self.enter(who), *order)) for who, order in zip(visitors, orders, strict=True)]


def pair_orders(showing, count):
    return [(showing, [adult], [youth]) for adult, youth in PAIRS[:count]]


def sell_premiere():
    sale = Sale("premiere")
    absent = [sale.join() for _ in range(2)]
    pairs = sale.sell(pair_orders("fri-gangnam", 24))
    sale.sell([("fri-gangnam", [f"E-{first + n}" for n in range(3)]) for first in (4, 7, 1, 10)])
    sale.sell([("fri-busan", [f"A-{seat}"]) for seat in range(1, 11)])
    doomed = sale.sell(pair_orders("sat-gangnam", 3))
    for seat in range(1, 5):
        visitor = sale.join()
        key = sale.enter(visitor, "Gangnam")
        sale.refused("seats-taken", lambda key=key: sale.hold(key, "fri-gangnam", ["A-7"]))
        sale.hold(key, "fri-gangnam", [f"F-{seat}"])
        sale.call("DELETE", visitor[0], key=key)
    for path, key in absent:
        sale.call("DELETE", path, key=key)

    kiosk = create_key("kiosk-1", "channel")
    sale.pay(sale.hold(kiosk, "fri-busan", [], ["B-1", "B-2"]), kiosk)
    box = sale.pay(sale.hold(KEY, "fri-gangnam", ["Box-a"]), KEY)
    sale.call("PUT", f"/bookings/{box['booking']}/exchanges/{uuid.uuid4()}", {"keep": box["seats"]})

    for booking, (_, youth) in zip(pairs[:5], PAIRS, strict=False):
        sale.call("DELETE", f"/bookings/{booking['booking']}/seats/{youth}")
    for booking in pairs[:2]:
        sale.call("PUT", f"/refunds/{booking['booking']}.1/payment", key=sale.shop)
    sale.refused("refund-due", lambda: sale.pay(pairs[-1]))
    for booking in pairs[:10]:
        arrival = {"reference": booking["reference"], "showing": booking["showing"]}
        sale.call("PUT", f"/check-ins/{uuid.uuid4()}", arrival)

    sale.call("PATCH", "/showings/sat-gangnam", {"cancelled": True})
    for booking in doomed:
        until("the showing's bookings to be cancelled", lambda booking=booking: sale.is_cancelled(booking))


def sell_encore():
    sale = Sale("encore", week=1)
    first, second = pair_orders("fri-gangnam", 2)
    sale.sell([first])

    busan = [f"{row}-{seat}" for row in "AB" for seat in range(1, 13)] + ["Box-a", "Box-b"]
    sale.call("PATCH", "/showings/fri-busan/seats", {"block": busan, "reason": "a school"})
    visitor = sale.join()
    sale.call("DELETE", f"{visitor[0]}/admission?away=true&venue=Busan&seats=2", key=sale.enter(visitor))
    sale.call("PATCH", "/showings/fri-busan/seats", {"free": busan})
    sale.pay(sale.hold(sale.enter(visitor), *second))


def sell_all():
    sell_premiere()
    sell_encore()
    Sale("rehearsal-1", rehearsal=True).sell(pair_orders("fri-gangnam", 1))
    Sale("preview", week=2, opens_in=timedelta(hours=12))


if __name__ == "__main__":
    binary, out, *formats = sys.argv[1:]
    with tempfile.TemporaryDirectory() as data:
        # The writer logs its refusal counts when it stops, so export afterwards.
        with serving(Path(binary).resolve(), USHER_DATA__DIR=data):
            sell_all()
        openings = [f"--opening={name}" for name in ("premiere", "encore", "preview", "rehearsal-1")]
        for name in formats:
            flags = ["--log", data, *openings, "--time-zone", "Asia/Seoul", "--format", name, "--out", out]
            subprocess.run([binary, "export", *flags], check=True, stdout=subprocess.DEVNULL)
