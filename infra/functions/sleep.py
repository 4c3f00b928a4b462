"""Stops (`{"act": "sleep"}`) or starts (`{"act": "wake"}`) the services and the database. Idempotent.

The database also runs in the hours of its maintenance. `{"act": "reconcile"}` starts and stops it for those, and
repeats a start or stop that RDS could not take because it was busy.
"""

import json
import logging
import os
from collections.abc import Mapping
from contextlib import suppress
from datetime import UTC, datetime

import boto3

log = logging.getLogger()
log.setLevel(logging.INFO)


def handler(event: Mapping[str, str], _context: object) -> dict[str, str]:
    """Runs the event's action, and returns the database's status from before it."""
    counts: dict[str, int] = json.loads(os.environ["COUNTS"])
    match event.get("act"):
        case "sleep":
            _scale_services(dict.fromkeys(counts, 0))
            found = _set_database(running=_is_maintenance_hour())
        case "wake":
            # Services wait for a database that is still starting.
            _scale_services(counts)
            found = _set_database(running=True)
        case "reconcile":
            services = boto3.client("ecs").describe_services(cluster=os.environ["CLUSTER"], services=list(counts))
            is_awake = any(it["desiredCount"] for it in services["services"])
            found = _set_database(running=is_awake or _is_maintenance_hour())
        case action:
            raise ValueError(f"`act` is sleep, wake or reconcile, not {action}")
    return {"did": event["act"], "database": found}


def _scale_services(counts: Mapping[str, int]) -> None:
    """Sets the task counts. Updates autoscaling first, because it would restart a stopped service."""
    cluster = os.environ["CLUSTER"]
    scaling, services = boto3.client("application-autoscaling"), boto3.client("ecs")
    ids = {f"service/{cluster}/{role}": count for role, count in counts.items()}
    for target in scaling.describe_scalable_targets(ServiceNamespace="ecs", ResourceIds=list(ids))["ScalableTargets"]:
        count = ids[target["ResourceId"]]
        scaling.register_scalable_target(
            ServiceNamespace="ecs",
            ResourceId=target["ResourceId"],
            ScalableDimension="ecs:service:DesiredCount",
            MinCapacity=count,
            SuspendedState={
                "DynamicScalingInSuspended": count == 0,
                "DynamicScalingOutSuspended": count == 0,
                "ScheduledScalingSuspended": count == 0,
            },
        )
    for role, count in counts.items():
        services.update_service(cluster=cluster, service=role, desiredCount=count)
    log.info("instances in %s: %s", cluster, counts)


def _is_maintenance_hour() -> bool:
    now = datetime.now(UTC)
    return 24 * now.weekday() + now.hour in json.loads(os.environ.get("DATABASE_HOURS", "[]"))


def _set_database(*, running: bool) -> str:
    """Starts or stops the database, unless it is busy, as with a backup. Returns its status from before."""
    state, action = ("stopped", "start_db_instance") if running else ("available", "stop_db_instance")
    name, databases = os.environ["DATABASE"], boto3.client("rds")
    found = databases.describe_db_instances(DBInstanceIdentifier=name)["DBInstances"][0]["DBInstanceStatus"]
    if found == state:
        # `reconcile` may run at the same moment as `sleep` or `wake`, and make the call first.
        with suppress(databases.exceptions.InvalidDBInstanceStateFault):
            getattr(databases, action)(DBInstanceIdentifier=name)
            log.info("%s: %s", name, action)
    return found
