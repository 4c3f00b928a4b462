"""The `sleep` function stops and restarts dev's services and database."""

import json
from typing import Any

import boto3
import pytest

from applied import root
from lambdas import invoke

COUNTS = {"command": 1, "query": 2}


@pytest.fixture(autouse=True)
def dev(aws: str) -> None:
    """Creates running services and a running database."""
    assert aws
    ecs, scaling = boto3.client("ecs"), boto3.client("application-autoscaling")
    ecs.create_cluster(clusterName="usher-dev")
    for role, count in COUNTS.items():
        ecs.register_task_definition(
            family=role, containerDefinitions=[{"name": "usher", "image": "usher", "memory": 512}]
        )
        ecs.create_service(cluster="usher-dev", serviceName=role, taskDefinition=role, desiredCount=count)
    scaling.register_scalable_target(
        ServiceNamespace="ecs",
        ResourceId="service/usher-dev/query",
        ScalableDimension="ecs:service:DesiredCount",
        MinCapacity=2,
        MaxCapacity=4,
    )
    boto3.client("rds").create_db_instance(
        DBInstanceIdentifier="usher-dev", DBInstanceClass="db.t4g.small", Engine="postgres", AllocatedStorage=20,
        MasterUsername="postgres", MasterUserPassword="made-up-password",
    )  # fmt: skip


def act(action: str, database_hours: range = range(0)) -> Any:
    local = {"COUNTS": json.dumps(COUNTS), "DATABASE_HOURS": json.dumps(list(database_hours))}
    return invoke(root("dev"), "sleep", {"act": action}, **local).result


def state() -> tuple[dict[str, int], int, bool, str]:
    """The desired task counts, the scaling minimum, whether scaling is suspended, and the database's status."""
    services = boto3.client("ecs").describe_services(cluster="usher-dev", services=list(COUNTS))["services"]
    [target] = boto3.client("application-autoscaling").describe_scalable_targets(ServiceNamespace="ecs")[
        "ScalableTargets"
    ]
    [database] = boto3.client("rds").describe_db_instances()["DBInstances"]
    counts = {service["serviceName"]: service["desiredCount"] for service in services}
    is_suspended = target.get("SuspendedState", {}).get("DynamicScalingOutSuspended", False)
    return counts, target["MinCapacity"], is_suspended, database["DBInstanceStatus"]


def test_sleep_stops_services_and_database_and_suspends_autoscaling() -> None:
    for _ in range(2):
        act("sleep")
        assert state() == ({"command": 0, "query": 0}, 0, True, "stopped")


def test_waking_an_environment_restores_its_state_from_before_sleep() -> None:
    before = state()
    act("sleep")
    for found in ("stopped", "available"):
        assert act("wake")["database"] == found
        assert state() == before


def test_only_the_database_runs_during_maintenance_at_night() -> None:
    always = range(7 * 24)
    for action, hours, status in [
        ("sleep", always, "available"),
        ("reconcile", range(0), "stopped"),
        ("reconcile", always, "available"),
    ]:
        act(action, hours)
        assert state() == ({"command": 0, "query": 0}, 0, True, status)


def test_unknown_action_raises_an_error_that_names_it() -> None:
    with pytest.raises(ValueError, match="not nap"):
        act("nap")
