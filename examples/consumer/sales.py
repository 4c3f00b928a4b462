"""Reads usher's public events from Kafka to their current end, and prints each opening's bookings and revenue.

Usage: python sales.py BROKERS TOPIC
"""

import json
import sys
from collections import Counter
from collections.abc import Iterable, Iterator
from typing import Any

from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaError, KafkaException, TopicPartition

Event = dict[str, Any]
BOOKING_TYPES = {"booking.confirmed", "booking.cancelled", "booking.moved"}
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


def booking_events(events: Iterable[Event]) -> Iterable[Event]:
    """Drops repeated ids, and the events that a restore has withdrawn."""
    by_id: dict[str, Event] = {}
    for event in events:
        if event["type"] == "event.withdrawn":
            by_id.pop(event["data"]["event"]["id"], None)
        elif event["type"] in BOOKING_TYPES:
            by_id.setdefault(event["id"], event)
    return by_id.values()


def sales(events: Iterable[Event]) -> dict[str, Any]:
    """Each booking event has the booking's current seats and total, so only the last one matters."""
    latest = {(event["source"], event["subject"]): event["data"] for event in booking_events(events)}
    openings: dict[str, Any] = {}
    for data in latest.values():
        opening = openings.setdefault(data["opening"], {"bookings": {}, "revenue": Counter()})
        if data["seats"]:
            opening["bookings"][data["booking"]] = data["seats"]
        if data["total"] and not data["house"]:
            opening["revenue"][data["total"]["currency"]] += data["total"]["amount"]
    return openings


if __name__ == "__main__":
    json.dump(sales(read_topic(*sys.argv[1:])), sys.stdout, indent=2)
