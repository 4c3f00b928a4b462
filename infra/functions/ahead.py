"""Has instances ready before a crowd comes.

Once a minute it reads the openings, as anybody may, and raises the fewest instances that there are: a quarter of an
hour before an opening opens by how many are expected, and then by how many are there.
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
# Those who are expected come around the opening's time. From then on those count who came.
ARRIVAL_PERIOD = timedelta(minutes=10)
# A list is read in pages; more openings than this are not on at once.
MAX_PAGES = 20

log = logging.getLogger()
log.setLevel(logging.INFO)


class Limit(TypedDict):
    """How many instances a role has, and how many visitors one is enough for."""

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
    """How many to be ready for: those who are there, and around the opening's time those who are expected."""
    present: int = sum(opening[state] for state in ("lobby", "waiting", "away", "admitted", "inside"))
    opens_at = datetime.fromisoformat(opening["opens_at"])
    if opening["state"] == "closed" or not opens_at - LEAD_TIME <= now <= opens_at + ARRIVAL_PERIOD:
        return present
    return max(present, expected.get(opening["opening"], expected["default"]))


def is_stalled(opening: Mapping[str, Any]) -> bool:
    """Whether people wait who should be let in, and for five minutes nobody was."""
    rate = opening["rate"]
    has_room = opening["admitted"] + opening["inside"] < rate["capacity"]
    none_admitted = rate["admitted_in_last_5_min"] == 0
    return bool(opening["state"] == "open" and opening["waiting"] > 0 and has_room and none_admitted)


def instances(crowd: int, limit: Limit) -> int:
    """The fewest instances for so many visitors."""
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
    """CloudWatch makes metrics of a line of this form."""
    values = {"Visitors": crowd, "LinesThatStandStill": stalled}
    metrics = [{"Name": name, "Unit": "Count"} for name in values]
    directive = {"Namespace": "usher", "Dimensions": [["Environment"]], "Metrics": metrics}
    metadata = {"_aws": {"Timestamp": int(now.timestamp() * 1000), "CloudWatchMetrics": [directive]}}
    print(json.dumps({**metadata, "Environment": os.environ["NAME"], **values}))
    if "DATADOG_SITE" in os.environ:
        point = {"timestamp": int(now.timestamp()), "value": stalled}
        series = {"metric": "usher.queues_stalled", "points": [point], "tags": [f"env:{os.environ['NAME']}"]}
        datadog.send("api", "series", {"series": [series]})
