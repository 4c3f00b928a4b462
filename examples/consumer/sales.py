"""Reads usher's public events from Kafka to their current end, and prints each opening's bookings and revenue.

Usage: python sales.py BROKERS TOPIC
"""

import json
import sys
from collections import Counter
from collections.abc import Iterable, Iterator
from datetime import UTC, datetime, timedelta
from typing import Any

from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaError, KafkaException, TopicPartition

Event = dict[str, Any]
BOOKING_TYPES = {"booking.confirmed", "booking.cancelled", "booking.moved", "booking.paid"}
SETUP_TYPES = {"opening.scheduled", "opening.policy_changed", "showing.added", "showing.changed"}
DEFAULT_SOLD_UNTIL_S = 86_400
TIMEOUT_S = 60


def read_topic(brokers: str, topic: str) -> Iterator[Event]:
    consumer = Consumer(
        {
            "bootstrap.servers": brokers,
            "group.id": "sales-example",
            "isolation.level": "read_committed",
            "enable.auto.commit": False,
            "enable.partition.eof": True,
        }
    )
    metadata = consumer.list_topics(topic, timeout=TIMEOUT_S).topics[topic]
    if metadata.error:
        raise KafkaException(metadata.error)
    unfinished = set(metadata.partitions)
    consumer.assign([TopicPartition(topic, partition, OFFSET_BEGINNING) for partition in unfinished])
    while unfinished:
        message = consumer.poll(TIMEOUT_S)
        if message is None:
            raise TimeoutError(f"no response from {brokers}")
        if not (error := message.error()):
            yield json.loads(message.value())
        elif error.code() == KafkaError._PARTITION_EOF:
            unfinished.discard(message.partition())
        else:
            raise KafkaException(error)
    consumer.close()


def relevant_events(events: Iterable[Event]) -> Iterable[Event]:
    """Drops repeated ids, rehearsals, and the events that a restore has withdrawn."""
    by_id: dict[str, Event] = {}
    for event in events:
        if event["type"] == "event.withdrawn":
            by_id.pop(event["data"]["event"]["id"], None)
        elif event["type"] in BOOKING_TYPES | SETUP_TYPES and not event["data"]["rehearsal"]:
            by_id.setdefault(event["id"], event)
    return by_id.values()


def has_ended(showing: Event, policy: Event) -> bool:
    """Without `ends_at`, a showing ends when its sale does, but not before it starts."""
    if showing["ends_at"]:
        return datetime.fromisoformat(showing["ends_at"]) <= datetime.now(UTC)
    on_sale = timedelta(seconds=max(policy.get("sold_until_s", DEFAULT_SOLD_UNTIL_S), 0))
    return datetime.fromisoformat(showing["starts_at"]) + on_sale <= datetime.now(UTC)


def sales(events: Iterable[Event]) -> dict[str, Any]:
    """Revenue is the total of every seller's bookings, less what is still due after the showing has ended."""
    latest: dict[tuple[str, str], Event] = {}
    for event in relevant_events(events):
        key = (event["data"]["opening"], event["subject"])
        # `booking.paid` repeats neither the seats nor the total.
        earlier = latest[key] | {"due": None} if event["type"] == "booking.paid" else {}
        latest[key] = earlier | event["data"]
    openings: dict[str, Any] = {}
    for (name, subject), data in latest.items():
        if not subject.startswith("bookings/"):
            continue
        showing, policy = latest[name, f"showings/{data['showing']}"], latest[name, f"openings/{name}"]["policy"]
        opening = openings.setdefault(name, {"bookings": {}, "revenue": Counter()})
        if data["seats"]:
            opening["bookings"][data["booking"]] = data["seats"]
        if data["total"] and not (data.get("due") and has_ended(showing, policy)):
            opening["revenue"][data["total"]["currency"]] += data["total"]["amount"]
    return openings


if __name__ == "__main__":
    json.dump(sales(read_topic(*sys.argv[1:])), sys.stdout, indent=2)
