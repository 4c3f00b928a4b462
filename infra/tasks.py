"""Runs a one-off usher command as an ECS task, with a role's permissions and network."""

import os
import time
from collections.abc import Callable
from typing import Any

POLL_INTERVAL_S = 2.0
TIMEOUT_S = 2700


class DeployError(Exception):
    """A deployment step failed. The previous version keeps running."""


def honour_aws_region() -> None:
    """Terraform and the AWS CLI read AWS_REGION, but boto3 reads only AWS_DEFAULT_REGION."""
    if region := os.environ.get("AWS_REGION"):
        os.environ["AWS_DEFAULT_REGION"] = region


def run(ecs: Any, service: Any, definition: str, command: list[str] | None = None, timeout_s: int = TIMEOUT_S) -> None:
    """Runs a task in the service's cluster and network, waits for it to exit, and raises if it failed."""
    cluster, role = service["clusterArn"].rsplit("/", 1)[1], service["serviceName"]
    containers = [{"name": "usher", "command": command}] if command else []
    started = ecs.run_task(
        cluster=cluster,
        taskDefinition=definition,
        launchType="FARGATE",
        networkConfiguration=service["networkConfiguration"],
        overrides={"containerOverrides": containers},
    )
    if not started["tasks"]:
        raise DeployError(f"{role} could not be started: {started['failures']}")
    task = started["tasks"][0]["taskArn"]

    def has_succeeded() -> bool:
        status = ecs.describe_tasks(cluster=cluster, tasks=[task])["tasks"][0]
        if status["lastStatus"] != "STOPPED":
            return False
        codes = [container.get("exitCode") for container in status["containers"] if container["name"] == "usher"]
        if codes != [0]:
            raise DeployError(
                f"{' '.join(command or [role])} failed: {status.get('stoppedReason')}. Its log is in /{cluster}/{role}"
            )
        return True

    wait(has_succeeded, role, timeout_s)


def wait(done: Callable[[], bool], what: str, timeout_s: int = TIMEOUT_S) -> None:
    """Polls until `done` returns true. Raises DeployError after `timeout_s`."""
    deadline = time.monotonic() + timeout_s
    while not done():
        if time.monotonic() > deadline:
            raise DeployError(f"{what} is not done after {timeout_s // 60} minutes")
        time.sleep(POLL_INTERVAL_S)
