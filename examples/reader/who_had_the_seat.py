"""Says who had a seat at a time, from usher's log alone. Written from the manual's log format."""

from __future__ import annotations

import argparse
import json
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime, timezone
from pathlib import Path
from struct import Struct, error as StructError
from typing import Any, BinaryIO

from blake3 import blake3

TITLE = b"usher log, 1    "
MARK = b"ushr"
FRAME = Struct(">4sI8sIIQq")
CHECKED_FROM = 16
HEAD = Struct(">BQQQ16s32s32s")
NO_CHAIN = bytes(32)


class Unreadable(Exception):
    """The log cannot be read, or was changed."""


@dataclass(frozen=True)
class Record:
    """One record of the log, as it stands there."""

    partition: int
    offset: int
    tenure: int
    n: int
    seq: int
    command_id: bytes
    digest: bytes
    chain: bytes
    actor: bytes
    key: bytes
    value: bytes

    @property
    def place(self) -> str:
        return f"{self.partition}.{self.offset}"


@dataclass
class Tenure:
    """Which records of a partition count."""

    tenure: int = 0
    n: int = 0
    is_open: bool = False

    def counts(self, record: Record) -> bool:
        if record.n == 0:
            self.tenure, self.n, self.is_open = (record.tenure + record.offset) % 2**64, 0, True
            return True
        self.is_open = self.is_open and (record.tenure, record.n) == (self.tenure, self.n + 1)
        if self.is_open:
            self.n = record.n
        return self.is_open


@dataclass
class Chain:
    """An opening's records so far."""

    seq: int = 0
    value: bytes = NO_CHAIN

    def follow(self, record: Record) -> None:
        seq = record.seq.to_bytes(8, "little")
        parts = (self.value, record.key, record.value, seq, record.command_id, record.digest, record.actor)
        text = b"".join(len(part).to_bytes(8, "little") + part for part in parts)
        if record.seq != self.seq + 1 or blake3(text).digest() != record.chain:
            raise Unreadable(f"record {record.place} does not continue its opening: something was changed")
        self.seq, self.value = record.seq, record.chain


def taken(data: bytes, at: int, size_bytes: int) -> tuple[bytes, int]:
    """A part that is preceded by its length."""
    begin = at + size_bytes
    end = begin + int.from_bytes(data[at:begin], "big")
    if end > len(data):
        raise Unreadable("a record is cut short")
    return data[begin:end], end


def record_of(partition: int, offset: int, data: bytes) -> Record:
    if data[:1] != b"\x01":
        raise Unreadable(f"record {partition}.{offset} is of format {data[:1].hex()}, not 01: a newer usher's?")
    try:
        _, tenure, n, seq, command_id, digest, chain = HEAD.unpack_from(data)
    except StructError as fault:
        raise Unreadable(f"record {partition}.{offset} is cut short") from fault
    actor, at = taken(data, HEAD.size, 2)
    key, at = taken(data, at, 2)
    return Record(partition, offset, tenure, n, seq, command_id, digest, chain, actor, key, data[at:])


def frame(data: bytes) -> tuple[int, int, int, bytes] | None:
    """The whole frame that the data begin with: partition, first offset, count and records."""
    if len(data) < FRAME.size:
        return None
    mark, size, check, partition, count, first, _ = FRAME.unpack_from(data)
    whole = data[: FRAME.size + size]
    if mark != MARK or len(whole) < FRAME.size + size or blake3(whole[CHECKED_FROM:]).digest()[:8] != check:
        return None
    return partition, first, count, whole[FRAME.size :]


def is_end(rest: bytes) -> bool:
    """Whether no whole frame follows."""
    at = rest.find(MARK)
    while at >= 0:
        if frame(rest[at:]):
            return False
        at = rest.find(MARK, at + 1)
    return True


def records(file: BinaryIO) -> Iterator[Record]:
    """All records of the file, in the order in which they were written."""
    if file.read(len(TITLE)) != TITLE:
        raise Unreadable("not an usher log, or an unsupported version")
    while len(head := file.read(FRAME.size)) == FRAME.size:
        data = head + (file.read(FRAME.unpack(head)[1]) if head.startswith(MARK) else b"")
        found = frame(data)
        if found is None:
            if is_end(data + file.read()):
                return
            raise Unreadable("the file is damaged: whole frames stand behind what is none")
        partition, first, count, body = found
        at = 0
        for offset in range(first, first + count):
            data, at = taken(body, at, 4)
            yield record_of(partition, offset, data)


def events(file: BinaryIO, opening: str) -> Iterator[tuple[Record, dict[str, Any]]]:
    """The events of an opening that count."""
    tenures: dict[int, Tenure] = {}
    chain = Chain()
    for record in records(file):
        if tenures.setdefault(record.partition, Tenure()).counts(record) and record.key == opening.encode():
            chain.follow(record)
            for part in parts(json.loads(record.value)):
                yield record, part


def parts(event: dict[str, Any]) -> Iterator[dict[str, Any]]:
    """The event for each showing of a `ShowingsChanged`. Any other event is its own only part."""
    if event["type"] != "ShowingsChanged":
        yield event
        return
    for showing in event["showings"]:
        seats = event.get("seats", {}).get(showing["showing"])
        kind = {None: "ShowingChanged", "added": "ShowingAdded"}.get(seats, "HallChanged")
        yield {"type": kind, "at": event["at"], "showing": showing, "fresh": seats == "fresh"}


def changes(event: dict[str, Any]) -> Iterator[tuple[str, list[str], str]]:
    """The showing, the seats, and whose they are from now on."""

    def free(holds: list[dict[str, Any]]) -> Iterator[tuple[str, list[str], str]]:
        return ((hold["showing"], hold["seats"], "free") for hold in holds)

    match event["type"]:
        case "SeatsHeld":
            yield event["showing"], event["seats"], f"held by {event['ticket']}"
        case "HoldSwapped":
            yield event["showing"], event["freed"], "free"
            yield event["showing"], event["seats"], f"held by {event['ticket']}"
        case "HoldReleased":
            yield from free([event])
        case "HoldsExpired":
            yield from free(event["holds"])
        case "VisitorLeft":
            yield from free(event.get("released", []))
        case "VisitsEnded" | "TicketsRemoved":
            for visit in event["visits"]:
                yield from free(visit.get("released", []))
        case "BookingConfirmed":
            yield event["showing"], event["seats"], f"booked by {event['ticket']}"
        case "BookingCancelled":
            yield event["showing"], event["freed"], "not sold" if "blocked" in event else "free"
        case "BookingMoved":
            yield event["showing"], event["left"], "free"
            if "blocked" in event:
                yield event["showing"], event.get("blocked_seats", event["left"]), "not sold"
            yield event["showing"], event["taken"], f"booked by {event['ticket']}"
        case "BookingExchanged":
            yield from changes(event["old"] | {"type": "BookingCancelled"})
            yield from changes(event["new"] | {"type": "BookingConfirmed"})
        case "HouseSeatsReleased":
            yield event["showing"]["showing"], event["unblocked"], "free"
        case "SeatsBlocked":
            yield event["showing"], event["seats"], "withheld" if "until" in event else "not sold"
            yield event["showing"], event.get("kept", []), "not sold"
        case "SeatsUnblocked":
            yield event["showing"], event["seats"], "free"


class Halls:
    """The plans, and which seats of them are not sold when a showing is added."""

    def __init__(self) -> None:
        self.plans: dict[str, dict[str, Any]] = {}

    def added(self, event: dict[str, Any]) -> Iterator[tuple[str, str, str]]:
        match event["type"]:
            case "OpeningScheduled":
                self.plans |= event["plans"]
                for showing in event["showings"]:
                    yield from self.seats(showing)
            case "PlanAdded":
                self.plans[event["name"]] = event["plan"]
            case "ShowingAdded" | "HallChanged":
                yield from self.seats(event["showing"])

    def seats(self, showing: dict[str, Any]) -> Iterator[tuple[str, str, str]]:
        plan = self.plans[showing["plan"]]
        details = plan.get("details", {})
        kept = details.get("blocked", {}).keys() | details.get("opens_at", {}).keys()
        for zone in plan["seating"]["zones"]:
            for row in zone["rows"]:
                for seat in row["seats"]:
                    state = "not sold" if seat["seat_guid"] in kept else "free"
                    yield showing["showing"], seat["seat_guid"], state


def who_had(file: BinaryIO, opening: str, showing: str, seat: str, at_ms: int) -> str:
    halls, owner = Halls(), ""
    for record, event in events(file, opening):
        if event["at"] > at_ms:
            break
        if event["type"] == "HallChanged" and event["fresh"] and event["showing"]["showing"] == showing:
            owner = ""
        for of, which, state in halls.added(event):
            if (of, which) == (showing, seat) and not owner:
                owner = f"{state}, since record {record.place}"
        for of, seats, state in changes(event):
            if of == showing and seat in seats:
                owner = f"{state}, since record {record.place}"
    return owner or "not there"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("log", type=Path, help="log.usher in the data directory of `usher serve`")
    parser.add_argument("opening")
    parser.add_argument("seat", help="showing/seat, like evening/G7")
    parser.add_argument("time", help="like 2026-03-01T11:02:30Z")
    arguments = parser.parse_args()
    showing, _, seat = arguments.seat.partition("/")
    try:
        time = datetime.fromisoformat(arguments.time)
    except ValueError as fault:
        parser.error(str(fault))
    at_ms = int((time if time.tzinfo else time.replace(tzinfo=timezone.utc)).timestamp() * 1000)
    try:
        with arguments.log.open("rb") as file:
            print(who_had(file, arguments.opening, showing, seat, at_ms))
    except (OSError, Unreadable) as fault:
        print(f"{arguments.log}: {fault}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
