"""The command in docs/disaster-recovery.md moves a sale to the standby, from a lost region and from a running one."""

import itertools
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path

import boto3
import pytest
from control_plane import ControlPlane

from applied import Root, root
from deployment import LONG_RUNNING_ROLES, Deployment
from processes import TIMEOUT_S, until
from servers import Postgres
from visitors import Visitor, request, scan, schedule
from workspace import INFRA

OPENING = "/v1/openings/premiere"
# The script is killed just after each of these calls, and run again.
INTERRUPTIONS = ["terraform apply", "RunTask usher-dr-migrate", "UpdateService command", "AssociateAlias"]


class Stack:
    """A separate compose/stack instance, which provides one region's broker."""

    def __init__(self, cleanup: ExitStack, folder: Path) -> None:
        self.environment = os.environ | {"USHER_STACK_DIR": str(folder)}
        cleanup.callback(self.call, "down")
        self.call("up")
        self.brokers = re.findall(r"BROKERS=(.+)", (folder / "env").read_text())[0]

    def call(self, *arguments: str) -> None:
        subprocess.run([INFRA.parent / "compose/stack", *arguments], env=self.environment, check=True)


class Sale:
    """Eight visitors at a time, who buy tickets until usher stops responding."""

    def __init__(self, opening: str) -> None:
        self.sold: list[tuple[float, str, str]] = []
        self.seats, self.opening = itertools.count(), opening
        pool = ThreadPoolExecutor()
        self.visitors = [pool.submit(self._buy) for _ in range(8)]
        pool.shutdown(wait=False)

    def wait_for_sales(self, tickets: int) -> None:
        total = len(self.sold) + tickets
        until(lambda: [it.result() for it in self.visitors if it.done()] or len(self.sold) >= total, "sales")

    def _buy(self) -> None:
        while True:
            seat = f"S{next(self.seats)}"
            code = Visitor(self.opening).buy(seat)
            self.sold.append((time.monotonic(), seat, code))


class Runbook:
    """Runs the documented failover command in a copy of infra/, with a fake `terraform`."""

    def __init__(self, plane: ControlPlane, folder: Path) -> None:
        page = (INFRA.parent / "docs/disaster-recovery.md").read_text()
        self.command = shlex.split(re.findall(r"## Failover\n.*?```sh\n(.*?)```", page, re.DOTALL)[0])
        self.plane, self.folder = plane, folder
        url = f"http://127.0.0.1:{plane.server_port}"
        (folder / "terraform").write_text(
            f'#!/bin/sh\n[ "$2" = output ] || exec >/dev/null\ncurl -sf -XPOST "{url}/$2"\n'
        )
        (folder / "terraform").chmod(0o755)
        path = f"{folder}:{Path(sys.executable).parent}:{os.environ['PATH']}"
        self.environment = os.environ | {"PATH": path, "AWS_ENDPOINT_URL_ECS": url, "AWS_ENDPOINT_URL_CLOUDFRONT": url}

    def run(self, *extra_arguments: str, kill_after: str = "") -> int:
        script = subprocess.Popen([*self.command, *extra_arguments], cwd=self.folder, env=self.environment)
        self.plane.after_call = lambda call: script.kill() if call == kill_after else None
        return script.wait()


@pytest.fixture
def cleanup() -> Iterator[ExitStack]:
    with ExitStack() as stack:
        yield stack


def hosted_zone() -> str:
    """Creates the zone, with prod's record, and gives its id to the standby's outputs."""
    dns = boto3.client("route53")
    zone = dns.create_hosted_zone(Name="example.com", CallerReference="test")["HostedZone"]["Id"]
    for run in ("standby_has_no_cloudfront", "applies_when_activated", "applies_when_serving_the_domain"):
        root("dr", run).outputs["failover"]["zone_id"] = zone
    return str(zone)


class Regions:
    """prod in the middle of a sale, and a standby that follows it."""

    def __init__(self, cleanup: ExitStack, folder: Path) -> None:
        self.zone, version = hosted_zone(), root("prod").one("aws_db_instance")["engine_version"]
        self.first, second = (Stack(cleanup, folder / name) for name in ("first", "second"))
        self.prod = Deployment(cleanup, root("prod"), Postgres(cleanup, version), self.first.brokers, folder / "prod")
        self.receivers = add_webhook_receiver(f"{self.prod.url}/metrics")
        self.roles = dict(zip(LONG_RUNNING_ROLES, self.prod.start_all(), strict=True))

        def create_standby(tf_state: Root) -> Deployment:
            return Deployment(cleanup, tf_state, backup, second.brokers, folder / "dr")

        shutil.copytree(INFRA, folder / "infra", ignore=shutil.ignore_patterns(".*"))
        self.plane = ControlPlane(self.prod, create_standby, folder / "infra/dr")
        cleanup.callback(self.plane.shutdown)
        self.runbook = Runbook(self.plane, folder)
        schedule(self.prod.url + OPENING, seats=4000)
        self.sale = Sale(self.prod.url + OPENING)
        self.sale.wait_for_sales(50)
        # As on RDS, the database's backup is older than the copy of the log.
        backup = Postgres(cleanup, version, backup_of=self.prod.postgres)
        self.sale.wait_for_sales(50)
        self.copied = {seat for _, seat, _ in list(self.sale.sold)}
        until(lambda: self.copied <= booked_seats(folder / "infra/dr/efs/log.usher"), "the follower")
        self.sale.wait_for_sales(100)


def booked_seats(copy: Path) -> set[str]:
    return set(re.findall(r'"BookingConfirmed"[^}]*"seats":\["(\w+)"', copy.read_bytes().decode("latin-1")))


def first_sale(opening: str) -> None:
    """After `command` was killed, its successor answers 503 until Kafka has reassigned the partitions."""
    until(lambda: Visitor(opening).join().status != 503, "a writer")
    Visitor(opening).buy("S3999")


def add_webhook_receiver(url: str) -> dict[str, str]:
    """Stores a receiver in prod's webhook secret, and returns the secret's value."""
    receivers = {"receivers": json.dumps([{"name": "shop", "url": url, "secrets": [f"whsec_{'A' * 43}="]}])}
    secrets = boto3.client("secretsmanager")
    secrets.put_secret_value(SecretId="usher-prod/projector/webhooks", SecretString=json.dumps(receivers))
    # moto updates a replica only when it is asked to.
    secrets.replicate_secret_to_regions(
        SecretId="usher-prod/projector/webhooks",
        AddReplicaRegions=[{"Region": "eu-west-1"}],
        ForceOverwriteReplicaSecret=True,
    )
    return receivers


def add_autoscaling() -> None:
    """Registers prod's scaling targets in moto, which wants their services too."""
    ecs, scaling = boto3.client("ecs"), boto3.client("application-autoscaling")
    ecs.create_cluster(clusterName="usher-prod")
    for role in ("command", "query"):
        ecs.create_service(cluster="usher-prod", serviceName=role, desiredCount=2)
        scaling.register_scalable_target(
            ServiceNamespace="ecs",
            ResourceId=f"service/usher-prod/{role}",
            ScalableDimension="ecs:service:DesiredCount",
            MinCapacity=2,
            MaxCapacity=8,
        )


@pytest.mark.usefixtures("aws")
def test_failover_stops_a_running_primary_region_and_loses_no_data(cleanup: ExitStack, tmp_path: Path) -> None:
    add_autoscaling()
    regions = Regions(cleanup, tmp_path)
    plane, sale = regions.plane, regions.sale
    plane.primary_roles = regions.roles
    # The copy is behind when the failover begins, and the sale goes on.
    plane.processes["follow"].kill()
    sale.wait_for_sales(50)

    began_at = time.monotonic()
    assert regions.runbook.run(kill_after="primary UpdateService") == -9
    regions.roles["command"].child.wait(TIMEOUT_S)
    assert regions.runbook.run() == 0
    assert plane.standby
    opening = plane.standby.url + OPENING
    first_sale(opening)
    rto = time.monotonic() - began_at

    assert all(visitor.exception() for visitor in sale.visitors)
    lost = [seat for _, seat, code in sale.sold if scan(opening, code).status != 201]
    print(f"\n{len(lost)} of {len(sale.sold)} tickets lost from a running primary: RTO {rto:.0f} s")
    assert not lost
    assert Visitor(opening).hold(sale.sold[-1][1])[1].status == 409, "the last sold seat stays sold"
    assert [role.child.poll() for role in regions.roles.values()] == [0] * len(LONG_RUNNING_ROLES)
    assert Visitor(regions.prod.url + OPENING).join().status == 502, "the old region sells nothing"
    targets = boto3.client("application-autoscaling").describe_scalable_targets(ServiceNamespace="ecs")
    assert not targets["ScalableTargets"], "autoscaling would restart it"
    # test_provider.py shows that this parameter stops an apply.
    assert boto3.client("ssm").get_parameter(Name="/usher-prod/superseded/by")["Parameter"]["Value"] == "usher-dr"


@pytest.mark.usefixtures("aws")
@pytest.mark.parametrize("interruptions", [[], INTERRUPTIONS], ids=["at once", "interrupted"])
def test_admission_tickets_sold_before_a_failover_are_accepted_after_it(
    cleanup: ExitStack, tmp_path: Path, interruptions: list[str]
) -> None:
    regions = Regions(cleanup, tmp_path)
    prod, plane, sale, runbook = regions.prod, regions.plane, regions.sale, regions.runbook
    keys = [request("GET", f"{prod.url}/.well-known/{name}.json").json() for name in ("jwks", "usher-receipts")]

    for role in regions.roles.values():
        role.child.kill()
    plane.processes["follow"].kill()
    lost_at = time.monotonic()
    regions.first.call("kill-broker", "1")
    prod.postgres.stop()
    assert all(visitor.exception() for visitor in sale.visitors)

    if interruptions:
        assert runbook.run() == 1 and not plane.standby, "a primary that may be running needs --primary-is-lost"
    for call in interruptions:
        assert runbook.run("--primary-is-lost", kill_after=call) == -9
    assert runbook.run("--primary-is-lost") == 0
    assert plane.standby
    opening = plane.standby.url + OPENING
    first_sale(opening)
    rto = time.monotonic() - lost_at

    lost = {seat: sold_at for sold_at, seat, code in sale.sold if scan(opening, code).status != 201}
    rpo = lost_at - min(lost.values(), default=lost_at)
    rate = len(sale.sold) / (lost_at - sale.sold[0][0])
    print(f"\n{len(lost)} of {len(sale.sold)} tickets lost at {rate:.0f} a second: RPO {rpo:.1f} s, RTO {rto:.0f} s")
    assert regions.copied.isdisjoint(lost)
    assert Visitor(opening).hold(sale.sold[0][1])[1].status == 409, "a sold seat stays sold"
    for name, before in zip(("jwks", "usher-receipts"), keys, strict=True):
        assert request("GET", f"{plane.standby.url}/.well-known/{name}.json").json() == before
    standby_secrets = boto3.client("secretsmanager", region_name="eu-west-1")
    assert (
        json.loads(standby_secrets.get_secret_value(SecretId="usher-dr/projector/webhooks")["SecretString"])
        == regions.receivers
    )
    records = boto3.client("route53").list_resource_record_sets(HostedZoneId=regions.zone)["ResourceRecordSets"]
    targets = {it["Type"]: it["AliasTarget"]["DNSName"] for it in records if "AliasTarget" in it}
    assert targets == dict.fromkeys(("A", "AAAA"), plane.tf_state.outputs["edge"]["host"])

    plane.calls.clear()
    assert runbook.run("--primary-is-lost") == 0
    assert plane.aliases == ["tickets.example.com"]
    assert not [call for call in plane.calls if call.startswith(("RunTask", "UpdateService"))], "a rerun is harmless"
