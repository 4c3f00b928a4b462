"""Runs a one-off usher command as an ECS task, with a role's permissions and network."""

import os
import re
import time
from collections.abc import Callable
from typing import Any

import boto3
from botocore.exceptions import ClientError

POLL_INTERVAL_S = 2.0
TIMEOUT_S = 2700
# ECS is eventually consistent, and its RunTask reference says to allow five minutes for a change to become visible.
MAX_STALE_POLLS = 150
UNKNOWN_DEFINITION = re.compile(
    r"task ?definition.* (not found|does not exist)|describe task definition", re.IGNORECASE
)


class DeployError(Exception):
    """A deployment step failed."""


class TaskFailedError(DeployError):
    """A task has stopped without success."""


class WaitTimeoutError(DeployError):
    """Something was not done in time, and may still be going on."""


def select_region() -> None:
    """Terraform and the AWS CLI read AWS_REGION, but boto3 reads only AWS_DEFAULT_REGION."""
    if region := os.environ.get("AWS_REGION"):
        os.environ["AWS_DEFAULT_REGION"] = region
    if not boto3.Session().region_name:
        raise DeployError("no region is set: export AWS_REGION with the deployment's region")


def run(ecs: Any, service: Any, definition: str, command: list[str] | None = None, timeout_s: int = TIMEOUT_S) -> None:
    """Runs a task in the service's cluster and network, waits for it to exit, and raises if it failed.

    A task that outlasts `timeout_s` keeps running, because stopping it would discard work such as an index build.
    """
    cluster, role = service["clusterArn"].rsplit("/", 1)[1], service["serviceName"]
    containers = [{"name": "usher", "command": command}] if command else []
    started = call_with_definition(
        ecs.run_task,
        cluster=cluster,
        taskDefinition=definition,
        launchType="FARGATE",
        networkConfiguration=service["networkConfiguration"],
        overrides={"containerOverrides": containers},
    )
    if not started["tasks"]:
        raise DeployError(f"{role} could not be started: {started['failures']}")
    task = started["tasks"][0]["taskArn"]
    what = " ".join(command or [role])

    def find_task() -> Any:
        return next(iter(ecs.describe_tasks(cluster=cluster, tasks=[task])["tasks"]), None)

    def has_succeeded() -> bool:
        status = when_visible(find_task, f"ECS does not list the {role} task {task}, which may still be running")
        if status["lastStatus"] != "STOPPED":
            return False
        codes = [container.get("exitCode") for container in status["containers"] if container["name"] == "usher"]
        if codes != [0]:
            log = log_location(ecs, definition)
            raise TaskFailedError(f"{what} failed: {status.get('stoppedReason')}. Its log is in {log}")
        return True

    try:
        wait(has_succeeded, what, timeout_s)
    except WaitTimeoutError as error:
        log = log_location(ecs, definition)
        raise WaitTimeoutError(f"{error}, but its task {task} keeps running. Its log is in {log}") from error


def call_with_definition[T](call: Callable[..., T], **request: Any) -> T:
    """Makes an ECS call, and retries while ECS does not know the newly registered task definition that it names."""

    def attempt() -> T | None:
        try:
            return call(**request)
        except ClientError as error:
            if UNKNOWN_DEFINITION.search(error.response.get("Error", {}).get("Message", "")):
                return None
            raise

    return when_visible(attempt, f"ECS does not know the task definition {request['taskDefinition']}")


def usher_container(ecs: Any, definition: str) -> Any:
    """The definition of usher's own container in a task definition."""
    found = call_with_definition(ecs.describe_task_definition, taskDefinition=definition)["taskDefinition"]
    return next(it for it in found["containerDefinitions"] if it["name"] == "usher")


def log_location(ecs: Any, definition: str) -> str:
    """Where the tasks of this definition write usher's log, in words."""
    options = usher_container(ecs, definition).get("logConfiguration", {}).get("options", {})
    if options.get("Name") == "datadog":
        return f"Datadog, under `service:{options['dd_service']} {options['dd_tags'].replace(',', ' ')}`"
    return f"the CloudWatch log group {options.get('awslogs-group', 'of its role')}"


def when_visible[T](read: Callable[[], T | None], failure: str, polls: int = MAX_STALE_POLLS) -> T:
    """Returns the first result of `read` that is not None. Raises DeployError with `failure` after `polls` tries."""
    for _ in range(polls):
        if (found := read()) is not None:
            return found
        time.sleep(POLL_INTERVAL_S)
    raise DeployError(failure)


def wait(done: Callable[[], bool], what: str, timeout_s: int = TIMEOUT_S) -> None:
    """Polls until `done` returns true. Raises WaitTimeoutError after `timeout_s`."""
    deadline = time.monotonic() + timeout_s
    while not done():
        if time.monotonic() > deadline:
            raise WaitTimeoutError(f"{what} is not done after {timeout_s // 60} minutes")
        time.sleep(POLL_INTERVAL_S)
