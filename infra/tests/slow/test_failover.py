"""A region is lost during a sale, and the command in docs/disaster-recovery.md moves the sale to the standby."""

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
from deployment import Deployment
from processes import until
from servers import Postgres
from visitors import Visitor, request, scan, schedule
from workspace import INFRA

OPENING = "/v1/openings/premiere"
RPO_S = 5
# The script is killed just after each of these calls, and run again.
INTERRUPTIONS = ["terraform apply", "RunTask usher-dr-migrate", "UpdateService command", "AssociateAlias"]


class Stack:
    """A broker of its own, from compose/stack."""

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

    def go_on(self, tickets: int) -> None:
        total = len(self.sold) + tickets
        until(lambda: [it.result() for it in self.visitors if it.done()] or len(self.sold) >= total, "sales")

    def _buy(self) -> None:
        while True:
            seat = f"S{next(self.seats)}"
            code = Visitor(self.opening).buy(seat)
            self.sold.append((time.monotonic(), seat, code))


class Runbook:
    """The documented command, in a copy of infra/ whose `terraform` is the control plane's."""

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

    def run(self, *more: str, kill_after: str = "") -> int:
        script = subprocess.Popen([*self.command, *more], cwd=self.folder, env=self.environment)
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
    for run in ("asleep", "awake", "serving"):
        root("dr", run).outputs["failover"]["zone_id"] = zone
    return str(zone)


@pytest.mark.usefixtures("aws")
@pytest.mark.parametrize("interruptions", [[], INTERRUPTIONS], ids=["at once", "interrupted"])
def test_tickets_sold_before_a_failover_scan_after_it(
    cleanup: ExitStack, tmp_path: Path, interruptions: list[str]
) -> None:
    zone, version = hosted_zone(), root("prod").one("aws_db_instance")["engine_version"]
    stacks = [Stack(cleanup, tmp_path / name) for name in ("first", "second")]
    prod = Deployment(cleanup, root("prod"), Postgres(cleanup, version), stacks[0].brokers, tmp_path / "prod")
    receivers = {
        "receivers": json.dumps([{"name": "shop", "url": f"{prod.url}/metrics", "secrets": [f"whsec_{'A' * 43}="]}])
    }
    secrets = boto3.client("secretsmanager")
    secrets.put_secret_value(SecretId="usher-prod/projector/webhooks", SecretString=json.dumps(receivers))
    # moto updates a replica only when it is asked to.
    secrets.replicate_secret_to_regions(
        SecretId="usher-prod/projector/webhooks",
        AddReplicaRegions=[{"Region": "eu-west-1"}],
        ForceOverwriteReplicaSecret=True,
    )
    roles = prod.start_all()

    def create_standby(made: Root) -> Deployment:
        return Deployment(cleanup, made, backup, stacks[1].brokers, tmp_path / "dr")

    shutil.copytree(INFRA, tmp_path / "infra", ignore=shutil.ignore_patterns(".*"))
    plane = ControlPlane(prod, create_standby, tmp_path / "infra/dr")
    cleanup.callback(plane.shutdown)
    schedule(prod.url + OPENING, seats=4000)
    sale = Sale(prod.url + OPENING)
    sale.go_on(50)
    # As on RDS, the database's backup is older than the copy of the log.
    backup = Postgres(cleanup, version, backup_of=prod.postgres)
    sale.go_on(150)
    keys = [request("GET", f"{prod.url}/.well-known/{name}.json").json() for name in ("jwks", "usher-receipts")]

    for role in roles:
        role.child.kill()
    plane.processes["follow"].kill()
    lost_at = time.monotonic()
    stacks[0].call("kill-broker", "1")
    prod.postgres.stop()
    assert all(visitor.exception() for visitor in sale.visitors)

    runbook = Runbook(plane, tmp_path)
    if interruptions:
        assert runbook.run() == 1 and not plane.standby, "a primary that may be running needs --primary-is-lost"
    for call in interruptions:
        assert runbook.run("--primary-is-lost", kill_after=call) == -9
    assert runbook.run("--primary-is-lost") == 0
    assert plane.standby
    opening = plane.standby.url + OPENING
    Visitor(opening).buy("S3999")
    rto = time.monotonic() - lost_at

    scans = [(sold_at, scan(opening, code).status) for sold_at, _, code in sale.sold]
    lost = [sold_at for sold_at, status in scans if status != 201]
    rpo = lost_at - min(lost, default=lost_at)
    rate = len(scans) / (lost_at - scans[0][0])
    print(f"\n{len(lost)} of {len(scans)} tickets lost at {rate:.0f} a second: RPO {rpo:.1f} s, RTO {rto:.0f} s")
    assert rpo < RPO_S and len(lost) < len(scans) / 2
    assert Visitor(opening).hold(sale.sold[0][1])[1].status == 409, "a sold seat stays sold"
    for name, before in zip(("jwks", "usher-receipts"), keys, strict=True):
        assert request("GET", f"{plane.standby.url}/.well-known/{name}.json").json() == before
    standby_secrets = boto3.client("secretsmanager", region_name="eu-west-1")
    assert (
        json.loads(standby_secrets.get_secret_value(SecretId="usher-dr/projector/webhooks")["SecretString"])
        == receivers
    )
    records = boto3.client("route53").list_resource_record_sets(HostedZoneId=zone)["ResourceRecordSets"]
    targets = {it["Type"]: it["AliasTarget"]["DNSName"] for it in records if "AliasTarget" in it}
    assert targets == dict.fromkeys(("A", "AAAA"), plane.made.outputs["edge"]["host"])

    plane.calls.clear()
    assert runbook.run("--primary-is-lost") == 0
    assert plane.aliases == ["tickets.example.com"]
    assert not [call for call in plane.calls if call.startswith(("RunTask", "UpdateService"))], "a rerun is harmless"
