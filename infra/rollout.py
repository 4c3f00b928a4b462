"""Replaces the tasks of an environment's ECS services."""

from collections.abc import Mapping
from dataclasses import dataclass
from functools import partial
from typing import Any

from tasks import (
    DeployError,
    TaskFailedError,
    WaitTimeoutError,
    call_with_definition,
    log_location,
    run,
    usher_container,
    wait,
    when_visible,
)

# Readers of the log and of the views are updated first, so that they understand what new writers produce.
ORDER = ("projector", "watch", "query", "command")
# A new snapshot version replays the whole log, which can take over an hour for a year of a venue chain's sales.
SNAPSHOT_TIMEOUT_S = 2 * 3600
# Copying a year's log takes hours.
COPY_TIMEOUT_S = 12 * 3600
# A missing service usually means a mistyped cluster, so wait only briefly for one that Terraform has just created.
MAX_MISSING_SERVICE_POLLS = 5
# Fields that DescribeTaskDefinition returns but RegisterTaskDefinition rejects.
READ_ONLY_FIELDS = {
    "taskDefinitionArn",
    "revision",
    "status",
    "requiresAttributes",
    "compatibilities",
    "registeredAt",
    "registeredBy",
    "deregisteredAt",
}


@dataclass(frozen=True)
class Strategy:
    """How the services are replaced."""

    # Whether ECS may go back to the previous image after a failure.
    rollback: bool = True
    # For an image of an older event format, whose readers must never run beside the newer writers.
    reverse: bool = False


UPGRADE = Strategy()


def release(ecs: Any, cluster: str, image: str, strategy: Strategy = UPGRADE, *, snapshots: bool = True) -> None:
    """Releases `image` with the newest settings."""
    services(ecs, cluster, "migrate", *ORDER)
    log_progress(f"{cluster}: {image}")
    try:
        migrate(ecs, cluster, image)
    except WaitTimeoutError as error:
        raise DeployError(f"{error}. Release again when the task has ended") from error
    except TaskFailedError as error:
        raise DeployError(f"{error}. Fix the cause, and release again") from error
    # Update the follower after `migrate`: in the first release, it cannot start until that has created the topic.
    update_backup(ecs, cluster, image)
    if snapshots:
        build_snapshots(ecs, cluster, image)
    replace_services(ecs, cluster, image, fixed_counts(ecs, cluster), strategy)


def migrate(ecs: Any, cluster: str, image: str) -> None:
    """Creates the topics, and applies the image's database migrations."""
    [service] = services(ecs, cluster, "migrate")
    definition = register_definition(ecs, f"{cluster}-migrate", image)
    run(ecs, service, definition)
    log_progress("topics and tables are up to date")
    # The `migrate` service runs no tasks, but `infra/run` uses its task definition.
    call_with_definition(ecs.update_service, cluster=cluster, service="migrate", taskDefinition=definition)


def update_backup(ecs: Any, cluster: str, image: str) -> None:
    """Updates the follower that backs up the cluster's log, if there is one."""
    if backup := tag_of(ecs, cluster, "backup"):
        update(ecs, backup, "follow", image)


def fixed_counts(ecs: Any, cluster: str) -> dict[str, int]:
    """The configured instance counts of the services that do not autoscale, which Terraform puts into cluster tags."""
    # A stopped service stays stopped: it may be dev's at night, or prod's after a failover.
    running = [it["serviceName"] for it in services(ecs, cluster, *ORDER) if it.get("desiredCount")]
    return {name: int(count) for name in running if (count := tag_of(ecs, cluster, f"{name}-count"))}


def replace_services(ecs: Any, cluster: str, image: str, counts: Mapping[str, int], strategy: Strategy) -> None:
    """Rolls out one service after the other, and sets the number of instances of those in `counts`."""
    for name in reversed(ORDER) if strategy.reverse else ORDER:
        [service] = services(ecs, cluster, name)
        count = {"desiredCount": counts[name]} if name in counts else {}
        configuration = _with_rollback(service, enabled=strategy.rollback)
        update(ecs, cluster, name, image, deploymentConfiguration=configuration, **count)
        if not strategy.rollback:
            # ECS would now go back only as far as this image. This change starts no deployment.
            restored = _with_rollback(service, enabled=True)
            ecs.update_service(cluster=cluster, service=name, deploymentConfiguration=restored)


def _with_rollback(service: Any, *, enabled: bool) -> dict[str, Any]:
    """The service's deployment configuration, with the rollback of its circuit breaker and its alarms on or off."""
    configuration = dict(service.get("deploymentConfiguration", {}))
    for detector in ("deploymentCircuitBreaker", "alarms"):
        if configuration.get(detector, {}).get("enable"):
            configuration[detector] = configuration[detector] | {"rollback": enabled}
    return configuration


def run_copy_task(ecs: Any, cluster: str, name: str, command: list[str] | None = None) -> None:
    """Runs a task of modules/log-copy with the follower's image and the newest settings."""
    [service], family = services(ecs, cluster, name), f"{cluster}-{name}"
    # Wait for any task that an interrupted run left behind, because only one task may write to the log's copy.
    wait(lambda: not ecs.list_tasks(cluster=cluster, family=family)["taskArns"], f"an earlier {name}", COPY_TIMEOUT_S)
    run(ecs, service, register_definition(ecs, family, image_of(ecs, cluster, "follow")), command, COPY_TIMEOUT_S)


def tag_of(ecs: Any, cluster: str, key: str) -> str | None:
    """The value of a cluster's tag."""
    found = ecs.describe_clusters(clusters=[cluster], include=["TAGS"])["clusters"]
    return next((tag["value"] for it in found for tag in it.get("tags", []) if tag["key"] == key), None)


def build_snapshots(ecs: Any, cluster: str, image: str) -> None:
    """Builds the image's snapshots if they are missing. Otherwise each new `command` would replay the whole log."""
    [command] = services(ecs, cluster, "command")
    try:
        run(ecs, command, register_definition(ecs, f"{cluster}-command", image), ["snapshot"], SNAPSHOT_TIMEOUT_S)
    except DeployError as error:
        raise DeployError(f"{error}. Release again to continue building, or add --skip-snapshots") from error
    log_progress("snapshots are up to date")


def update(ecs: Any, cluster: str, name: str, image: str, **changes: Any) -> None:
    """Rolls out one service, and waits for the result."""
    definition = register_definition(ecs, f"{cluster}-{name}", image)
    call_with_definition(ecs.update_service, cluster=cluster, service=name, taskDefinition=definition, **changes)
    wait(partial(_rolled_out, ecs, cluster, name, definition), name)
    log_progress(f"{name} is released")


def services(ecs: Any, cluster: str, *names: str) -> list[Any]:
    """Describes these services, in this order."""

    def describe() -> list[Any] | None:
        listed = ecs.describe_services(cluster=cluster, services=list(names))["services"]
        found = {it["serviceName"]: it for it in listed}
        return [found[name] for name in names] if set(names) <= set(found) else None

    failure = f"{cluster} has no service {', '.join(names)}: has Terraform been applied?"
    return when_visible(describe, failure, MAX_MISSING_SERVICE_POLLS)


def image_of(ecs: Any, cluster: str, name: str) -> str:
    """The image that a service runs."""
    [service] = services(ecs, cluster, name)
    return image_in(ecs, service["taskDefinition"])


def image_in(ecs: Any, definition: str) -> str:
    """The image of usher in a task definition."""
    return str(usher_container(ecs, definition)["image"])


def register_definition(ecs: Any, family: str, image: str) -> str:
    """Registers a copy of the family's latest task definition with this image, and returns its ARN."""
    definition = ecs.describe_task_definition(taskDefinition=family)["taskDefinition"]
    for container in definition["containerDefinitions"]:
        if container["name"] == "usher":
            container["image"] = image
    writable_fields = {key: value for key, value in definition.items() if key not in READ_ONLY_FIELDS}
    return str(ecs.register_task_definition(**writable_fields)["taskDefinition"]["taskDefinitionArn"])


def _rolled_out(ecs: Any, cluster: str, name: str, definition: str) -> bool:
    def find_deployment() -> Any:
        found = ecs.describe_services(cluster=cluster, services=[name])["services"]
        ours = (
            (service, it) for service in found for it in service["deployments"] if it["taskDefinition"] == definition
        )
        return next(ours, None)

    # An outdated response lacks the deployment too, so only a lasting absence means that it has ended.
    service, deployment = when_visible(find_deployment, f"{name} was taken back, or somebody else released it")
    if deployment.get("rolloutState") == "FAILED":
        breaker = service.get("deploymentConfiguration", {}).get("deploymentCircuitBreaker", {})
        outcome = "ECS went back" if breaker.get("rollback") else "automatic rollback is off, so release a fix"
        raise DeployError(
            f"{name} did not come up, and {outcome}: {deployment.get('rolloutStateReason')}. "
            f"Its log is in {log_location(ecs, definition)}"
        )
    if deployment.get("status", "PRIMARY") != "PRIMARY":
        raise DeployError(f"{name} was taken back, or somebody else released it")
    return bool(deployment.get("rolloutState") == "COMPLETED")


def log_progress(text: str) -> None:
    """Prints a line and flushes it, so that it appears immediately in pipeline logs."""
    print(text, flush=True)
