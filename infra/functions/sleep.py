"""Stops (`{"act": "sleep"}`) or starts (`{"act": "wake"}`) the services and the database. Idempotent."""

import json
import logging
import os
from collections.abc import Mapping

import boto3

log = logging.getLogger()
log.setLevel(logging.INFO)


def handler(event: Mapping[str, str], _context: object) -> dict[str, str]:
    """Runs the event's action, and returns the database's status from before it."""
    counts: dict[str, int] = json.loads(os.environ["COUNTS"])
    match event.get("act"):
        case "sleep":
            _scale_services(dict.fromkeys(counts, 0))
            found = _call_database_if("available", "stop_db_instance")
        case "wake":
            # Services wait for a database that is still starting.
            found = _call_database_if("stopped", "start_db_instance")
            _scale_services(counts)
        case action:
            raise ValueError(f"`act` is sleep or wake, not {action}")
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


def _call_database_if(state: str, action: str) -> str:
    """Calls the RDS method `action` if the database's status is `state`. Returns the status before the call."""
    name, databases = os.environ["DATABASE"], boto3.client("rds")
    found = databases.describe_db_instances(DBInstanceIdentifier=name)["DBInstances"][0]["DBInstanceStatus"]
    if found == state:
        getattr(databases, action)(DBInstanceIdentifier=name)
        log.info("%s: %s", name, action)
    else:
        log.info("%s is %s already, or on its way", name, found)
    return found
