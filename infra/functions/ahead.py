"""Scales services up before a crowd arrives.

Every minute it reads the public list of openings and sets each service's minimum instance count. From 15 minutes
before an opening it uses the expected number of visitors, and later the actual number.
"""

import json
import logging
import math
import os
import urllib.request
from collections.abc import Iterable, Mapping
from datetime import UTC, datetime, timedelta
from typing import Any, TypedDict

import boto3
import datadog

LEAD_TIME = timedelta(minutes=15)
# How long after an opening starts the expected visitors still count. After that, only actual visitors do.
ARRIVAL_PERIOD = timedelta(minutes=10)
# Upper bound on the pages of the openings list, far more than the openings that are active at once.
MAX_PAGES = 20

log = logging.getLogger()
log.setLevel(logging.INFO)


class Limit(TypedDict):
    """A role's minimum and maximum instance counts, and the visitors that one instance can serve."""

    least: int
    most: int
    visitors_each: int


def handler(_event: object, _context: object) -> dict[str, int]:
    """Sets and returns each role's minimum. If usher does not answer, nothing changes and the error raises an alarm."""
    openings = list(_openings(os.environ["OPENINGS"]))
    now = datetime.now(UTC)
    crowd = sum(visitors(opening, json.loads(os.environ["EXPECTED"]), now) for opening in openings)
    limits: dict[str, Limit] = json.loads(os.environ["LIMITS"])
    minimums = {role: instances(crowd, limit) for role, limit in limits.items()}
    _set_min_capacity(os.environ["CLUSTER"], minimums)
    _publish_metrics(crowd, sum(is_stalled(opening) for opening in openings), now)
    return minimums


def visitors(opening: Mapping[str, Any], expected: Mapping[str, int], now: datetime) -> int:
    """Visitors to provision for: the current count, or around the opening time the expected count if higher."""
    present: int = sum(opening[state] for state in ("lobby", "waiting", "away", "admitted", "inside"))
    opens_at = datetime.fromisoformat(opening["opens_at"])
    if opening["state"] == "closed" or not opens_at - LEAD_TIME <= now <= opens_at + ARRIVAL_PERIOD:
        return present
    return max(present, expected.get(opening["opening"], expected["default"]))


def is_stalled(opening: Mapping[str, Any]) -> bool:
    """Whether visitors are waiting and the seat window has room, but nobody was admitted for five minutes."""
    rate = opening["rate"]
    has_room = opening["admitted"] + opening["inside"] < rate["capacity"]
    none_admitted = rate["admitted_in_last_5_min"] == 0
    return bool(opening["state"] == "open" and opening["waiting"] > 0 and has_room and none_admitted)


def instances(crowd: int, limit: Limit) -> int:
    """The instance count needed for `crowd` visitors, clamped to the role's limits."""
    return min(max(math.ceil(crowd / limit["visitors_each"]), limit["least"]), limit["most"])


def _openings(url: str) -> Iterable[Mapping[str, Any]]:
    cursor = ""
    for _ in range(MAX_PAGES):
        page_url = f"{url}?closed=false&compact=true&limit=100{cursor}"
        with urllib.request.urlopen(page_url, timeout=10) as response:  # noqa: S310, the address is a setting
            page = json.load(response)
        yield from page["openings"]
        if not page.get("next"):
            return
        cursor = f"&cursor={page['next']}"


def _set_min_capacity(cluster: str, minimums: Mapping[str, int]) -> None:
    scaling = boto3.client("application-autoscaling")
    ids = {f"service/{cluster}/{role}": count for role, count in minimums.items()}
    targets = scaling.describe_scalable_targets(ServiceNamespace="ecs", ResourceIds=list(ids))["ScalableTargets"]
    for target in targets:
        resource, current_minimum = target["ResourceId"], target["MinCapacity"]
        if current_minimum == ids[resource]:
            continue
        scaling.register_scalable_target(
            ServiceNamespace="ecs",
            ResourceId=resource,
            ScalableDimension="ecs:service:DesiredCount",
            MinCapacity=ids[resource],
        )
        log.info("%s: at least %s instances instead of %s", resource, ids[resource], current_minimum)


def _publish_metrics(crowd: int, stalled: int, now: datetime) -> None:
    """Prints the metrics in CloudWatch's embedded metric format, and sends the stall count to Datadog if set up."""
    values = {"Visitors": crowd, "LinesThatStandStill": stalled}
    metrics = [{"Name": name, "Unit": "Count"} for name in values]
    directive = {"Namespace": "usher", "Dimensions": [["Environment"]], "Metrics": metrics}
    metadata = {"_aws": {"Timestamp": int(now.timestamp() * 1000), "CloudWatchMetrics": [directive]}}
    print(json.dumps({**metadata, "Environment": os.environ["NAME"], **values}))
    if "DATADOG_SITE" in os.environ:
        point = {"timestamp": int(now.timestamp()), "value": stalled}
        series = {"metric": "usher.queues_stalled", "points": [point], "tags": [f"env:{os.environ['NAME']}"]}
        datadog.send("api", "series", {"series": [series]})
