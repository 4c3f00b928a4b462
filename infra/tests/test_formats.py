"""Neither ECS, the pipeline nor a person goes back unawares to an image that cannot read the log."""

import json
import re
import runpy
import sys
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from unittest import mock

import boto3
import pytest
from botocore.exceptions import EndpointConnectionError

import formats
import rollout
from fake_ecs import CLUSTER, CONFIGURATION, Ecs, create_cluster
from workspace import INFRA

pytestmark = pytest.mark.usefixtures("aws", "no_polling_delay")
REPOSITORY = "123456789012.dkr.ecr.eu-central-1.amazonaws.com/usher"
FOLLOWER = "usher-dr-log"
OFF, ON = ({role: {it} for role in rollout.ORDER} for it in (False, True))


class Registry:
    """moto's ECR with images that are only labels. moto cannot serve their blobs, so those are files."""

    def __init__(self, folder: Path) -> None:
        self.real: Any = boto3.client("ecr")
        self.folder, self.pushed = folder, 0
        self.real.create_repository(repositoryName="usher")

    def __getattr__(self, name: str) -> Any:
        return getattr(self.real, name)

    def push(self, event_format: int | str | None, *, as_index: bool = False) -> str:
        self.pushed += 1
        labels = None if event_format is None else {formats.LABEL: str(event_format)}
        name = f"sha256:{self.pushed:064}"
        (self.folder / name).write_text(json.dumps({"config": {"Labels": labels}}))
        blob = {"digest": name, "size": 1}
        digest = self._put("manifest", config=blob, layers=[blob])
        if as_index:
            listed = {self._put("manifest", config={}, layers=[blob, blob]): "unknown", digest: "linux"}
            digest = self._put("index", manifests=[{"digest": it, "platform": {"os": listed[it]}} for it in listed])
        return f"{REPOSITORY}@{digest}"

    def get_download_url_for_layer(self, **request: str) -> dict[str, str]:
        return {"downloadUrl": (self.folder / request["layerDigest"]).as_uri()}

    def _put(self, kind: str, **fields: object) -> str:
        manifest = json.dumps({"schemaVersion": 2, "mediaType": f"application/vnd.oci.image.{kind}.v1+json", **fields})
        return str(
            self.real.put_image(repositoryName="usher", imageManifest=manifest)["image"]["imageId"]["imageDigest"]
        )


@pytest.fixture
def registry(tmp_path: Path) -> Registry:
    formats.format_of.cache_clear()
    return Registry(tmp_path)


def release(ecs: Ecs, registry: Registry, image: str, *options: str) -> int:
    """Runs infra/release, as a person or the pipeline does."""
    ecs.steps.clear()
    with (
        mock.patch.object(boto3, "client", lambda name, **_: {"ecs": ecs, "ecr": registry}[name]),
        mock.patch.object(sys, "argv", ["release", CLUSTER, "--image", image, *options]),
    ):
        return int(runpy.run_path(str(INFRA / "release"))["main"]())


def test_the_images_label_is_the_newest_format_of_the_source() -> None:
    [newest] = re.findall(r"pub const NEWEST: u32 = (\d+);", (INFRA.parent / "events/src/formats.rs").read_text())
    assert f"LABEL {formats.LABEL}={newest}" in (INFRA / "Dockerfile").read_text().splitlines()


def test_a_failed_release_of_the_same_format_is_rolled_back_by_ecs_and_the_pipeline(registry: Registry) -> None:
    old, ecs = registry.push(4), Ecs(failing="command")
    create_cluster(old)
    assert release(ecs, registry, registry.push(4, as_index=True)) == 1
    assert ecs.rollbacks == ON and rollout.image_of(ecs, CLUSTER, "command") == old
    ecs.failing = None
    assert release(ecs, registry, old) == 0 and rollout.image_of(ecs, CLUSTER, "query") == old


@pytest.mark.parametrize(("before", "after"), [(4, 5), (9, 10), (None, 4), (None, None)])
def test_rollback_is_off_only_during_a_release_that_may_raise_the_format(
    registry: Registry, before: int | None, after: int | None, capsys: pytest.CaptureFixture[str]
) -> None:
    create_cluster(registry.push(before))
    ecs, new = Ecs(late=2), registry.push(after)
    assert release(ecs, registry, new) == 0
    assert ecs.rollbacks == OFF and "automatic rollback is off" in capsys.readouterr().out
    assert all(ecs.configuration(role) == CONFIGURATION for role in rollout.ORDER)
    assert release(ecs, registry, new) == 0 and ecs.rollbacks == ON


@pytest.mark.parametrize("is_old_deployment_listed", [True, False])
def test_after_a_failed_format_change_the_pipelines_rollback_is_refused_and_a_fix_is_not_rolled_back(
    registry: Registry, capsys: pytest.CaptureFixture[str], *, is_old_deployment_listed: bool
) -> None:
    old, new, ecs = registry.push(4), registry.push(5), Ecs(failing="command")
    create_cluster(old)
    assert release(ecs, registry, new) == 1 and "automatic rollback is off, so release a fix" in capsys.readouterr().err
    if not is_old_deployment_listed:
        del ecs.deployments["command"][1:]
    assert release(ecs, registry, old) == 1 and not ecs.steps
    assert {rollout.image_of(ecs, CLUSTER, role) for role in rollout.ORDER} == {new}
    ecs.failing = None
    assert release(ecs, registry, registry.push(5)) == 0 and ecs.rollbacks == OFF
    assert ecs.configuration("query") == CONFIGURATION


@pytest.mark.parametrize("older", [4, None])
def test_going_back_to_an_older_format_gives_the_reason_and_needs_confirmation(
    registry: Registry, older: int | None, capsys: pytest.CaptureFixture[str]
) -> None:
    create_cluster(registry.push(5))
    ecs, old, reason = Ecs(), registry.push(older), r"may have written events of format 5, but .* so would sales"
    assert release(ecs, registry, old) == 1 and not ecs.steps
    assert re.search(f"{reason}.*--allow-older-format", capsys.readouterr().err)
    assert release(ecs, registry, old, "--allow-older-format") == 0
    assert re.search(f"WARNING: .*{reason}", capsys.readouterr().out)
    assert rollout.image_of(ecs, CLUSTER, "command") == old


def test_going_back_to_an_older_format_replaces_the_writers_before_the_logs_readers(registry: Registry) -> None:
    create_cluster(registry.push(5))
    ecs = Ecs()
    assert release(ecs, registry, registry.push(4), "--allow-older-format") == 0
    assert ecs.steps[-4:] == ["command", "query", "watch", "projector"]
    assert release(ecs, registry, registry.push(5), "--allow-older-format") == 0
    assert ecs.steps[-4:] == ["projector", "watch", "query", "command"]


def test_a_missing_or_mislabelled_image_is_refused_but_a_deleted_one_can_be_replaced(
    registry: Registry, capsys: pytest.CaptureFixture[str]
) -> None:
    create_cluster(f"{REPOSITORY}@sha256:{'d' * 64}")
    ecs = Ecs()
    for image, cause in {f"{REPOSITORY}@sha256:{'e' * 64}": "is not in its", registry.push("new"): "label"}.items():
        assert release(ecs, registry, image) == 1 and cause in capsys.readouterr().err and not ecs.steps
    assert release(ecs, registry, registry.push(4)) == 0 and ecs.rollbacks == OFF


def replica(image: str) -> str:
    return image.replace("eu-central-1", "eu-west-1")


def create_both_regions(image: str) -> None:
    """Creates prod, and a follower that stands for its standby. Both are in moto's one region."""
    create_cluster(image)
    ecs: Any = boto3.client("ecs")
    arn = ecs.describe_clusters(clusters=[CLUSTER])["clusters"][0]["clusterArn"]
    ecs.tag_resource(resourceArn=arn, tags=[{"key": "standby", "value": f"eu-west-1/{FOLLOWER}"}])
    ecs.create_cluster(clusterName=FOLLOWER)
    containers = [{"name": "usher", "image": replica(image), "memory": 512}]
    ecs.register_task_definition(family=f"{FOLLOWER}-follow", containerDefinitions=containers)
    ecs.create_service(cluster=FOLLOWER, serviceName="follow", taskDefinition=f"{FOLLOWER}-follow:1", desiredCount=1)


def fail_over(
    ecs: Ecs, registry: Any, *options: str, done: tuple[str, ...] = (), primary: Any = None
) -> tuple[int, list[str]]:
    """Runs infra/failover with only a record of its steps, which tests/slow runs. Returns its exit code and those."""
    main, steps = runpy.run_path(str(INFRA / "failover"))["main"], mock.Mock()
    facts = {
        "primary": {"name": CLUSTER, "region": "eu-central-1"},
        "region": "eu-west-1",
        "domain": "tickets.example.com",
        "can_hand_over": True,
        "awake": False,
    }
    # prod's cluster also stands for the one that the failover creates.
    standby = SimpleNamespace(name=CLUSTER, ecs=ecs, log_cluster=FOLLOWER, facts=facts, apply=mock.Mock())
    names = ("prepare", "stop_primary", "restore", "migrate", "start_services", "update_backup", "move_domain")
    replaced = {name: getattr(steps, name) for name in names} | {
        "Standby": lambda _: standby,
        "Progress": lambda *_: mock.Mock(has=done.__contains__),
    }
    formats.format_of.cache_clear()
    with (
        mock.patch.dict(main.__globals__, replaced),
        mock.patch.object(boto3, "client", lambda name, **_: {"ecs": primary or ecs, "ecr": registry}[name]),
        mock.patch.object(sys, "argv", ["failover", "infra/dr", *options]),
    ):
        return main(), [call[0] for call in steps.mock_calls]


def unreachable(action: str) -> Any:
    return mock.Mock(**{f"{action}.side_effect": EndpointConnectionError(endpoint_url="the primary")})


@pytest.mark.parametrize("failing", ["migrate", "snapshot", "projector", "command"])
def test_a_failed_release_says_what_the_standby_runs_and_going_back_restores_it(
    registry: Registry, failing: str, capsys: pytest.CaptureFixture[str]
) -> None:
    old, new, ecs = registry.push(4), registry.push(4), Ecs(failing=failing)
    create_both_regions(old)
    assert release(ecs, registry, new) == 1 and rollout.image_of(ecs, FOLLOWER, "follow") == replica(new)
    assert re.search(f"the standby now runs {replica(new)}.*Release a fixed image", capsys.readouterr().err)
    assert fail_over(ecs, registry)[0] == 0
    assert f"WARNING: the standby has {replica(new)}, but {CLUSTER} has {old}" in capsys.readouterr().out
    ecs.failing = None
    assert release(ecs, registry, old) == 0 and rollout.image_of(ecs, FOLLOWER, "follow") == replica(old)
    assert fail_over(ecs, registry)[0] == 0 and "WARNING" not in "".join(capsys.readouterr())


def test_a_release_whose_follower_fails_does_not_claim_that_the_standby_was_updated(
    registry: Registry, capsys: pytest.CaptureFixture[str]
) -> None:
    create_both_regions(registry.push(4))
    ecs = Ecs(failing="follow")
    assert release(ecs, registry, registry.push(4)) == 1 and ecs.steps == ["follow"]
    assert "the standby in eu-west-1 was not updated completely" in capsys.readouterr().err


@pytest.mark.parametrize("older", [4, None])
def test_after_a_newer_format_skipped_the_standby_a_planned_failover_is_refused_until_it_has_that_format(
    registry: Registry, older: int | None, capsys: pytest.CaptureFixture[str]
) -> None:
    create_both_regions(registry.push(older))
    ecs, new = Ecs(), registry.push(5)
    for _ in range(2):
        assert release(ecs, registry, new, "--skip-standby") == 0 and "follow" not in ecs.steps
        assert re.search(f"the standby keeps its previous image.*--image {replica(new)}", capsys.readouterr().err)
    assert fail_over(ecs, registry) == (1, [])
    assert "may have written events of format 5, but the standby's image" in capsys.readouterr().err
    assert fail_over(ecs, registry, "--drill") == fail_over(ecs, registry, done=("prepared",)) == (1, [])
    assert fail_over(ecs, registry, "--primary-is-lost")[0] == 0
    assert re.search("WARNING: .*events of format 5.*Add --image", capsys.readouterr().out)
    assert fail_over(ecs, registry, "--image", new)[0] == 0 and "WARNING" not in capsys.readouterr().out
    assert rollout.image_of(ecs, FOLLOWER, "follow") == replica(new)


def test_a_primary_whose_image_cannot_be_read_does_not_block_a_failover(
    registry: Registry, capsys: pytest.CaptureFixture[str]
) -> None:
    old, new, ecs, lost = registry.push(4), registry.push(5), Ecs(), unreachable("describe_services")
    create_both_regions(old)
    assert release(ecs, registry, new, "--skip-standby") == 0
    warning = f"WARNING: the standby will start {replica(old)}, .*--skip-standby, run this again with --image"
    code, steps = fail_over(ecs, unreachable("batch_get_image"))
    assert code == 0 and "move_domain" in steps and re.search(warning, capsys.readouterr().out)
    code, steps = fail_over(ecs, registry, "--primary-is-lost", primary=lost)
    assert code == 0 and "move_domain" in steps and re.search(warning, capsys.readouterr().out)
    assert fail_over(ecs, registry, "--primary-is-lost", "--image", new, primary=lost)[0] == 0
    assert rollout.image_of(ecs, FOLLOWER, "follow") == replica(new)
    assert rollout.services(ecs, FOLLOWER, "follow")[0]["desiredCount"] == 0, "it could not reach the brokers"


def test_a_failover_refuses_a_missing_image_and_a_change_of_image_after_the_start(
    registry: Registry, capsys: pytest.CaptureFixture[str]
) -> None:
    old, ecs = registry.push(4), Ecs()
    create_both_regions(old)
    assert fail_over(ecs, registry, "--image", f"{REPOSITORY}@sha256:{'e' * 64}") == (1, [])
    assert "is not in its repository" in capsys.readouterr().err
    started = ("prepared", "restored", "started")
    assert fail_over(ecs, registry, "--image", registry.push(4), done=started) == (1, [])
    assert "infra/release" in capsys.readouterr().err and not ecs.steps
    assert fail_over(ecs, registry, "--image", old, done=started)[0] == 0, "the same command must run again"


def test_an_image_that_is_chosen_after_the_restore_migrates_before_it_starts(registry: Registry) -> None:
    create_both_regions(registry.push(4))
    code, steps = fail_over(Ecs(), registry, "--image", registry.push(5), done=("prepared", "restored"))
    assert code == 0 and steps[:3] == ["stop_primary", "migrate", "start_services"]
