"""A release migrates, builds snapshots, updates the services one at a time, and reports failures."""

import io
import itertools
import json
import os
import runpy
import subprocess
import sys
from types import SimpleNamespace
from unittest import mock

import boto3
import pytest
from botocore.stub import Stubber

import rollout
import tasks
from applied import root
from fake_ecs import CLUSTER, NEW, OLD, Ecs, create_cluster
from iam import who_may
from workspace import INFRA

release = runpy.run_path(str(INFRA / "release"))
failover = runpy.run_path(str(INFRA / "failover"))
pytestmark = pytest.mark.usefixtures("no_polling_delay")


@pytest.fixture(autouse=True)
def prod(aws: str) -> None:
    assert aws
    create_cluster()


def tag_cluster() -> None:
    ecs, tags = boto3.client("ecs"), root("prod").within("module.services").one("aws_ecs_cluster")["tags"]
    arn = ecs.describe_clusters(clusters=[CLUSTER])["clusters"][0]["clusterArn"]
    ecs.tag_resource(resourceArn=arn, tags=[{"key": key, "value": value} for key, value in tags.items()])


def deployed(role: str) -> tuple[str, str, str]:
    """A service's usher image, its SETTINGS value and its log router's image."""
    ecs = boto3.client("ecs")
    service = ecs.describe_services(cluster=CLUSTER, services=[role])["services"][0]
    definition = ecs.describe_task_definition(taskDefinition=service["taskDefinition"])["taskDefinition"]
    usher, logs = definition["containerDefinitions"]
    return usher["image"], usher["environment"][0]["value"], logs["image"]


@pytest.mark.parametrize("late", [0, 1, 8])
def test_release_updates_all_services_once_to_the_new_image_and_latest_settings(late: int) -> None:
    ecs = Ecs(late=late)
    rollout.release(ecs, CLUSTER, NEW)
    assert ecs.steps == ["migrate", "snapshot", "projector", "watch", "query", "command"]
    assert {deployed(role) for role in ("migrate", *rollout.ORDER)} == {(NEW, "new", "logs")}


def test_release_without_an_image_restarts_the_current_image_with_latest_settings() -> None:
    rollout.release(Ecs(), CLUSTER, rollout.image_of(Ecs(), CLUSTER, "command"))
    assert deployed("command") == (OLD, "new", "logs")


def test_failed_migration_leaves_all_services_unchanged() -> None:
    ecs = Ecs(failing="migrate")
    with pytest.raises(tasks.DeployError, match=r"migrate failed.*/usher-prod/migrate"):
        rollout.release(ecs, CLUSTER, NEW)
    assert ecs.steps == ["migrate"] and deployed("command") == (OLD, "old", "logs")


def test_slow_migration_stops_the_release_and_names_the_task_that_keeps_running() -> None:
    ecs = Ecs()
    clock = SimpleNamespace(monotonic=itertools.count(step=600).__next__, sleep=lambda _: None)
    with (
        mock.patch.object(ecs, "describe_tasks", return_value={"tasks": [{"lastStatus": "RUNNING"}]}),
        mock.patch.object(tasks, "time", clock),
        pytest.raises(tasks.DeployError, match=r"45 minutes.*keeps running.*/usher-prod/migrate.*again"),
    ):
        rollout.release(ecs, CLUSTER, NEW)

    assert ecs.steps == ["migrate"] and deployed("command") == (OLD, "old", "logs")


def test_release_builds_snapshots_with_the_new_image_as_the_command_role() -> None:
    ecs = Ecs()
    rollout.release(ecs, CLUSTER, NEW)
    assert ecs.tasks == [("migrate", NEW, "new"), ("command", NEW, "new")]
    for role, *_ in ecs.tasks:
        definition = f"arn:aws:ecs:eu-central-1:123456789012:task-definition/{CLUSTER}-{role}:1"
        assert "usher-pipeline-release" in who_may(root("account", "applies_with_github"), "ecs:RunTask", definition)


def test_release_updates_the_log_backup_service_after_migrating_and_before_the_other_services() -> None:
    ecs, backup = Ecs(), f"{CLUSTER}-backup"
    ecs.create_cluster(clusterName=backup)
    containers = [{"name": "usher", "image": OLD, "memory": 512}]
    ecs.register_task_definition(family=f"{backup}-follow", containerDefinitions=containers)
    ecs.create_service(cluster=backup, serviceName="follow", taskDefinition=f"{backup}-follow", desiredCount=1)
    tag_cluster()
    rollout.release(ecs, CLUSTER, NEW, snapshots=False)
    assert ecs.steps[:3] == ["migrate", "follow", "projector"] and rollout.image_of(ecs, backup, "follow") == NEW


def test_failed_snapshot_step_stops_the_release_and_can_be_skipped() -> None:
    ecs = Ecs(failing="snapshot")
    with pytest.raises(tasks.DeployError, match=r"snapshot failed.*/usher-prod/command.*--skip-snapshots"):
        rollout.release(ecs, CLUSTER, NEW)
    assert ecs.steps == ["migrate", "snapshot"] and deployed("command") == (OLD, "old", "logs")
    rollout.release(ecs, CLUSTER, NEW, snapshots=False)
    assert deployed("command") == (NEW, "new", "logs")


def test_failed_rollout_stops_the_release_before_the_next_service() -> None:
    ecs = Ecs(failing="projector", late=2)
    with pytest.raises(tasks.DeployError, match=r"projector did not come up, and ECS went back.*/usher-prod/projector"):
        rollout.release(ecs, CLUSTER, NEW)
    assert ecs.steps == ["migrate", "snapshot", "projector"]


def test_a_task_or_deployment_that_ecs_never_lists_fails_with_the_cause() -> None:
    ecs = Ecs()
    [service] = rollout.services(ecs, CLUSTER, "query")
    ecs.late = tasks.MAX_STALE_POLLS
    with pytest.raises(tasks.DeployError, match="ECS does not list the query task"):
        tasks.run(ecs, service, service["taskDefinition"])
    ecs.late = 0
    with (
        mock.patch.object(ecs, "describe_services", return_value={"services": [service]}),
        pytest.raises(tasks.DeployError, match="query was taken back"),
    ):
        rollout.update(ecs, CLUSTER, "query", NEW)


def test_a_deployment_that_somebody_else_replaced_fails_at_once() -> None:
    ecs = Ecs()
    replaced = {"taskDefinition": f"arn:aws:ecs:eu-central-1:123456789012:task-definition/{CLUSTER}-query:3"}
    response = {"services": [{"deployments": [replaced | {"status": "ACTIVE", "rolloutState": "IN_PROGRESS"}]}]}
    with (
        mock.patch.object(ecs, "describe_services", side_effect=[response]),
        pytest.raises(tasks.DeployError, match="somebody else released it"),
    ):
        rollout.update(ecs, CLUSTER, "query", NEW)


def test_a_failover_waits_for_a_late_ecs_and_never_rolls_back_to_the_standbys_first_image() -> None:
    ecs, counts = Ecs(late=3), dict.fromkeys(rollout.ORDER, 2)
    ecs.create_cluster(clusterName="log")
    ecs.real.register_task_definition(
        family="follow", containerDefinitions=[{"name": "usher", "image": NEW, "memory": 1}]
    )
    ecs.create_service(cluster="log", serviceName="follow", taskDefinition="follow:1", desiredCount=1)
    ecs.update_service(cluster="log", service="follow", desiredCount=0)
    assert [failover["are_stopped"](ecs, "log", "follow") for _ in range(4)] == [False, False, False, True]
    standby = SimpleNamespace(ecs=ecs, log_cluster="log", facts={"counts": counts}, apply=lambda **_: None)
    failover["prepare"](standby, CLUSTER, primary_is_lost=True)
    failover["start_services"](standby, CLUSTER)
    assert ecs.steps == ["migrate", *rollout.ORDER] and {deployed(role)[0] for role in rollout.ORDER} == {NEW}
    assert ecs.rollbacks == {role: {False} for role in rollout.ORDER}


def test_release_sets_the_configured_counts_of_running_services_that_do_not_autoscale() -> None:
    ecs = Ecs()
    tag_cluster()
    ecs.update_service(cluster=CLUSTER, service="watch", desiredCount=0)
    with mock.patch.object(rollout, "update_backup"):
        rollout.release(ecs, CLUSTER, NEW)
    counts = {it["serviceName"]: it["desiredCount"] for it in rollout.services(ecs, CLUSTER, *rollout.ORDER)}
    assert counts == {"projector": 2, "watch": 0, "command": 1, "query": 1}


@pytest.mark.parametrize(
    ("name", "family", "location"),
    [
        ("prod", "usher-prod-migrate", "Datadog, under `service:usher env:usher-prod role:migrate`"),
        ("prod", "usher-prod-backup-restore", "the CloudWatch log group /usher-prod-backup/restore"),
        ("dev", "usher-dev-migrate", "the CloudWatch log group /usher-dev/migrate"),
    ],
)
def test_messages_name_the_place_that_a_task_logs_to(name: str, family: str, location: str) -> None:
    ecs = Ecs()
    containers = json.loads(root(name).by("family", "aws_ecs_task_definition")[family]["container_definitions"])
    ecs.register_task_definition(family=family, containerDefinitions=containers, memory="512")
    assert tasks.log_location(ecs, family) == location


def test_release_to_an_empty_cluster_fails_and_lists_the_missing_services() -> None:
    boto3.client("ecs").create_cluster(clusterName="usher-dev")
    with pytest.raises(tasks.DeployError, match="usher-dev has no service migrate, projector, watch, query, command"):
        rollout.release(Ecs(), "usher-dev", NEW)


def test_one_off_command_runs_as_its_role_and_raises_on_a_nonzero_exit() -> None:
    ecs = Ecs()
    [service] = ecs.describe_services(cluster=CLUSTER, services=["migrate"])["services"]
    tasks.run(ecs, service, service["taskDefinition"], ["migrate", "--repair"])
    assert ecs.commands == [["migrate", "--repair"]]
    with pytest.raises(tasks.DeployError, match="migrate --repair failed"):
        tasks.run(Ecs(failing="migrate"), service, service["taskDefinition"], ["migrate", "--repair"])


def test_release_updates_the_standby_follower_to_the_replicated_image(monkeypatch: pytest.MonkeyPatch) -> None:
    tag_cluster()
    updates = []
    monkeypatch.setitem(
        release["wake"].__globals__,
        "update",
        lambda ecs, *rest: updates.append((ecs.meta.region_name, *rest)),
    )
    image, replica = (f"123456789012.dkr.ecr.eu-{it}-1.amazonaws.com/usher@sha256:new" for it in ("central", "west"))
    with release["standby_updated"](CLUSTER, image, skip=False):
        assert updates == [("eu-west-1", "usher-dr-log", "follow", replica)]


def test_release_starts_a_sleeping_dev_environment_and_waits_for_its_database(monkeypatch: pytest.MonkeyPatch) -> None:
    functions = boto3.client("lambda")
    monkeypatch.setattr(boto3, "client", lambda _: functions)
    # moto needs Docker to run a function. test_sleep.py tests the function itself.
    with Stubber(functions) as responses:
        for status in ("stopping", "stopped", "starting", "available"):
            payload = io.BytesIO(json.dumps({"database": status}).encode())
            expected = {"FunctionName": "usher-dev-sleep", "Payload": b'{"act": "wake"}'}
            responses.add_response("invoke", {"Payload": payload}, expected)
        release["wake"]("usher-dev")
        responses.assert_no_pending_responses()


@pytest.mark.usefixtures("aws")
@pytest.mark.parametrize("command", [["release", "elsewhere"], ["run", "elsewhere", "command"]])
def test_scripts_use_the_region_from_the_aws_region_variable(command: list[str]) -> None:
    boto3.client("ecs", region_name="eu-west-1").create_cluster(clusterName="elsewhere")
    environment = {name: value for name, value in os.environ.items() if name != "AWS_DEFAULT_REGION"}
    without_delay = (
        "import runpy, sys, tasks; tasks.POLL_INTERVAL_S = 0; runpy.run_path(sys.argv.pop(1), None, '__main__')"
    )
    result = subprocess.run(
        [sys.executable, "-c", without_delay, *command],
        cwd=INFRA,
        env=environment | {"AWS_REGION": "eu-west-1"},
        text=True,
        capture_output=True,
        check=False,
    )
    assert "elsewhere has no service command" in result.stderr


@pytest.mark.parametrize("command", [["release", "usher-prod"], ["run", "usher-prod", "command"]])
def test_scripts_ask_for_a_missing_region(command: list[str]) -> None:
    environment = {name: value for name, value in os.environ.items() if not name.endswith("_REGION")}
    environment["AWS_CONFIG_FILE"] = os.devnull
    result = subprocess.run(
        [sys.executable, *command], cwd=INFRA, env=environment, text=True, capture_output=True, check=False
    )
    assert result.returncode == 1 and "export AWS_REGION" in result.stderr and "Traceback" not in result.stderr


@pytest.mark.parametrize(("options", "settings"), [([], "old"), (["--new-settings"], "new")])
def test_a_one_off_command_uses_the_running_services_settings_unless_new_settings_is_passed(
    options: list[str], settings: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    ecs = Ecs()
    monkeypatch.setattr(boto3, "client", lambda _: ecs)
    monkeypatch.setattr(sys, "argv", ["run", *options, CLUSTER, "projector", "projector", "lost-records", "--accept"])
    assert runpy.run_path(str(INFRA / "run"))["main"]() == 0
    assert ecs.tasks == [("projector", OLD, settings)] and ecs.commands == [["projector", "lost-records", "--accept"]]
