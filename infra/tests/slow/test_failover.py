"""Runs the procedures in docs/operate/aws/: a failover, a failover drill, and a restore to new brokers."""

import base64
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
from control_plane import COPY, RUNS, ControlPlane
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from applied import Root, root
from deployment import LONG_RUNNING_ROLES, Deployment
from processes import TIMEOUT_S, until
from servers import Postgres, Stack
from visitors import OPERATOR, Openings, Response, Visitor, request, scan
from workspace import INFRA

OPENING = "/v1/openings/premiere"
FOLLOWER = f"{COPY}-follow"
# The script is killed just after each of these calls, and run again.
INTERRUPTIONS = ["terraform apply", f"RunTask {COPY}-restore", "UpdateService command", "AssociateAlias"]

pytestmark = pytest.mark.usefixtures("aws")


class Issuer:
    """A shop that signs entry claims."""

    def __init__(self, folder: Path) -> None:
        self.key = Ed25519PrivateKey.generate()
        public = {"kty": "OKP", "crv": "Ed25519", "x": base64url(self.key.public_key().public_bytes_raw())}
        (folder / "jwks.json").write_text(json.dumps({"keys": [public]}))
        self.settings = {
            "USHER_CLAIMS__ISSUERS": f'[{{issuer = "shop", audience = "usher", jwks = "{folder}/jwks.json"}}]'
        }

    def join(self, opening: str, person: str) -> Response:
        parts = [{"alg": "EdDSA"}, {"iss": "shop", "aud": "usher", "sub": person, "exp": int(time.time()) + 600}]
        signed = ".".join(base64url(json.dumps(part).encode()) for part in parts)
        return request(
            "PUT", Visitor(opening).ticket, {"claim": f"{signed}.{base64url(self.key.sign(signed.encode()))}"}
        )


def base64url(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


class Sale:
    """Eight visitors at a time, who buy tickets until the sale is over or usher stops responding."""

    def __init__(self, opening: str) -> None:
        self.sold: list[tuple[float, str, str]] = []
        self.seats, self.opening = itertools.count(), opening
        self.is_over = False
        pool = ThreadPoolExecutor(8)
        self.visitors = [pool.submit(self._buy) for _ in range(8)]
        pool.shutdown(wait=False)

    def wait_for_sales(self, tickets: int) -> None:
        total = len(self.sold) + tickets
        until(lambda: [it.result() for it in self.visitors if it.done()] or len(self.sold) >= total, "more sales")

    def end(self) -> None:
        self.is_over = True
        assert not any(visitor.exception() for visitor in self.visitors)

    def _buy(self) -> None:
        while not self.is_over:
            seat = f"S{next(self.seats)}"
            code = Visitor(self.opening).buy(seat)
            self.sold.append((time.monotonic(), seat, code))


class Runbook:
    """Runs the documented failover command in a copy of infra/, with a fake `terraform`."""

    def __init__(self, plane: ControlPlane, folder: Path) -> None:
        page = (INFRA.parent / "docs/operate/aws/failover.md").read_text()
        self.command = shlex.split(re.findall(r"## Failover\n.*?```sh\n(.*?)```", page, re.DOTALL)[0])
        self.plane, self.folder = plane, folder
        url = f"http://127.0.0.1:{plane.server_port}"
        (folder / "terraform").write_text(
            f'#!/bin/sh\n[ "$2" != apply ] || exec >/dev/null\ncurl -sf -XPOST "{url}/$2"\n'
        )
        (folder / "terraform").chmod(0o755)
        path = f"{folder}:{Path(sys.executable).parent}:{os.environ['PATH']}"
        endpoints = {f"AWS_ENDPOINT_URL_{service}": url for service in ("ECS", "CLOUDFRONT", "RDS")}
        self.environment = os.environ | endpoints | {"PATH": path}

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
    for run in RUNS.values():
        root("dr", run).outputs["failover"]["zone_id"] = zone
    return str(zone)


class Regions:
    """prod in the middle of a sale, and a standby that follows it."""

    def __init__(self, cleanup: ExitStack, folder: Path) -> None:
        self.cleanup, self.zone, self.issuer = cleanup, hosted_zone(), Issuer(folder)
        self.version = root("prod").database()["engine_version"]
        self.first, second = (Stack(cleanup, folder / name) for name in ("first", "second"))
        self.prod = Deployment(
            cleanup, root("prod"), Postgres(cleanup, self.version), self.first.brokers, folder / "prod"
        )
        self.prod.extra_settings = self.issuer.settings
        self.prod.start_all()
        self.roles = [self.prod.processes[role] for role in LONG_RUNNING_ROLES]

        def create_standby(tf_state: Root) -> Deployment:
            standby = Deployment(cleanup, tf_state, self.database_backup, second.brokers, folder / "dr")
            standby.extra_settings = self.issuer.settings
            return standby

        shutil.copytree(INFRA, folder / "infra", ignore=shutil.ignore_patterns(".*"))
        self.plane = ControlPlane(self.prod, create_standby, folder / "infra/dr")
        cleanup.callback(self.plane.shutdown)
        self.runbook, self.copy = Runbook(self.plane, folder), folder / "infra/dr/efs/log.usher"
        # Join with a claim before the database is backed up, so that the backup contains the key that hashes subjects.
        self.issuer.join(Openings(self.prod.url).schedule("club", opens_in_s=3600, join="claim"), "alice").json()
        self.sale = Sale(Openings(self.prod.url).schedule("premiere", seats=4000))
        self.sale.wait_for_sales(50)
        # As usual on RDS, the database's backup is older than the copy of the log.
        self.back_up_database()
        self.sale.wait_for_sales(50)
        self.copied = self.wait_for_follower()
        self.sale.wait_for_sales(100)

    def back_up_database(self) -> None:
        self.database_backup = Postgres(self.cleanup, self.version, backup_of=self.prod.postgres)

    def wait_for_follower(self) -> set[str]:
        """Waits until the standby's copy of the log has all seats sold so far, and returns those seats."""
        sold = {seat for _, seat, _ in list(self.sale.sold)}
        until(lambda: sold <= booked_seats(self.copy), "the standby's copy to catch up")
        return sold

    def wait_for_webhooks(self, seats: set[str]) -> None:
        def confirmed() -> set[str]:
            bodies = [it.body for it in list(self.prod.shop.accepted)]
            return {it["data"]["seats"][0] for it in bodies if it["type"] == "booking.confirmed"}

        until(lambda: seats <= confirmed(), "a webhook for each booking")


def booked_seats(copy: Path) -> set[str]:
    return set(re.findall(r'"BookingConfirmed"[^}]*"seats":\["(\w+)"', copy.read_bytes().decode("latin-1")))


def first_sale(opening: str) -> None:
    """After `command` was killed, its successor answers 503 until Kafka has reassigned the partitions."""
    until(lambda: Visitor(opening).join().status != 503, "a writer")
    Visitor(opening).buy("S3999")


def resume_sales(url: str) -> None:
    """Waits until the deployment shows that a restore has paused sales, and resumes them."""

    def is_paused() -> bool:
        status = request("GET", url + OPENING)
        return status.status == 200 and "sales_paused" in status.json()

    until(is_paused, "the pause")
    until(lambda: request("DELETE", f"{url}/v1/sales-pause", key=OPERATOR).status == 200, "sales to resume")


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


def test_a_planned_failover_stops_prod_last_and_loses_no_booking_key_or_webhook(
    cleanup: ExitStack, tmp_path: Path
) -> None:
    add_autoscaling()
    regions = Regions(cleanup, tmp_path)
    prod, plane, sale, runbook = regions.prod, regions.plane, regions.sale, regions.runbook
    with prod.postgres.connect("rdsadmin") as superuser:
        superuser.run("ALTER ROLE usher_handover_a NOLOGIN")
        assert runbook.run() == 1 and "primary UpdateService" not in plane.calls, "a failed login must abort early"
        superuser.run("ALTER ROLE usher_handover_a LOGIN")
    assert runbook.run(kill_after=f"RunTask {COPY}-restore") == -9

    # While the standby is being prepared, the sale goes on, the copy falls behind, webhooks pile up and a key is made.
    plane.processes[FOLLOWER].kill()
    prod.shop.status = 503
    members = Openings(prod.url).schedule("members", opens_in_s=3600, join="claim")
    regions.issuer.join(members, "alice").json()
    sale.wait_for_sales(50)
    assert runbook.run(kill_after="primary UpdateService") == -9
    prod.processes["command"].child.wait(TIMEOUT_S)
    # Let the shop accept webhooks again before the standby starts. The standby inherits prod's retry backoff, so one
    # more failed delivery could delay the test by five minutes.
    prod.shop.status = 200
    assert runbook.run() == 0
    assert plane.standby
    opening = plane.standby.url + OPENING
    first_sale(opening)
    rto = time.monotonic() - sale.sold[-1][0]

    assert all(visitor.exception() for visitor in sale.visitors)
    lost = [seat for _, seat, code in sale.sold if scan(opening, code).status != 201]
    print(f"\n{len(lost)} of {len(sale.sold)} tickets lost from a running primary: RTO {rto:.0f} s")
    assert not lost
    assert Visitor(opening).hold(sale.sold[-1][1])[1].status == 409, "the last sold seat must stay sold"
    members, openings = members.replace(prod.url, plane.standby.url), Openings(plane.standby.url)
    regions.issuer.join(members, "alice")
    joined = regions.issuer.join(members, "bob").json()
    assert openings.all_listed(after=joined["as_of"])[members]["lobby"] == 2, "alice must not get a second ticket"
    regions.wait_for_webhooks({seat for _, seat, _ in sale.sold})
    assert [role.child.poll() for role in regions.roles] == [0] * len(LONG_RUNNING_ROLES)
    assert Visitor(prod.url + OPENING).join().status == 502, "the old region must refuse joins"
    targets = boto3.client("application-autoscaling").describe_scalable_targets(ServiceNamespace="ecs")
    assert not targets["ScalableTargets"], "autoscaling must not restart the old region"
    # test_provider.py shows that this parameter stops an apply.
    assert boto3.client("ssm").get_parameter(Name="/usher-prod/superseded/by")["Parameter"]["Value"] == "usher-dr"
    backup = plane.processes["usher-dr-backup-follow"]
    backup.until(lambda: "the copy is up to date" in backup.log.read_text(), "the new backup to be up to date")
    assert runbook.run("--drill") == 1, "a drill must be refused while the standby is serving"


@pytest.mark.parametrize("interruptions", [[], INTERRUPTIONS], ids=["at once", "interrupted"])
def test_admission_tickets_sold_before_a_failover_are_accepted_after_it(
    cleanup: ExitStack, tmp_path: Path, interruptions: list[str]
) -> None:
    regions = Regions(cleanup, tmp_path)
    prod, plane, sale, runbook = regions.prod, regions.plane, regions.sale, regions.runbook
    keys = [request("GET", f"{prod.url}/.well-known/{name}.json").json() for name in ("jwks", "usher-receipts")]
    # Mark the backup's rows. A rebuild of the view would lose the mark, so it shows that the view was kept.
    with regions.database_backup.connect("rdsadmin") as superuser:
        superuser.run("ALTER TABLE holds ADD was_backed_up boolean; UPDATE holds SET was_backed_up = true")

    for role in regions.roles:
        role.child.kill()
    plane.processes[FOLLOWER].kill()
    plane.is_primary_reachable = False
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
    resume_sales(plane.standby.url)
    first_sale(opening)
    rto = time.monotonic() - lost_at

    lost = {seat: sold_at for sold_at, seat, code in sale.sold if scan(opening, code).status != 201}
    rpo = lost_at - min(lost.values(), default=lost_at)
    rate = len(sale.sold) / (lost_at - sale.sold[0][0])
    print(f"\n{len(lost)} of {len(sale.sold)} tickets lost at {rate:.0f} a second: RPO {rpo:.1f} s, RTO {rto:.0f} s")
    assert regions.copied.isdisjoint(lost)
    assert Visitor(opening).hold(sale.sold[0][1])[1].status == 409, "a sold seat must stay sold"
    with plane.standby.postgres.connect("rdsadmin") as superuser:
        assert superuser.run("SELECT bool_or(was_backed_up) FROM holds") == [[True]], "the views must not be rebuilt"
    for name, before in zip(("jwks", "usher-receipts"), keys, strict=True):
        assert request("GET", f"{plane.standby.url}/.well-known/{name}.json").json() == before
    regions.wait_for_webhooks({seat for _, seat, _ in sale.sold if seat not in lost} | {"S3999"})
    records = boto3.client("route53").list_resource_record_sets(HostedZoneId=regions.zone)["ResourceRecordSets"]
    targets = {it["Type"]: it["AliasTarget"]["DNSName"] for it in records if "AliasTarget" in it}
    assert targets == dict.fromkeys(("A", "AAAA"), plane.tf_state.outputs["edge"]["host"])

    plane.calls.clear()
    assert runbook.run("--primary-is-lost") == 0
    assert plane.aliases == ["tickets.example.com"]
    assert not [call for call in plane.calls if call.startswith(("RunTask", "UpdateService"))], (
        "a rerun must be a no-op"
    )


def test_a_failover_lists_the_bookings_that_only_the_databases_backup_has(cleanup: ExitStack, tmp_path: Path) -> None:
    regions = Regions(cleanup, tmp_path)
    plane, sale = regions.plane, regions.sale
    plane.processes[FOLLOWER].kill()
    sale.wait_for_sales(20)
    sale.end()
    with regions.prod.postgres.connect("rdsadmin") as superuser:
        until(lambda: superuser.run("SELECT count(*) FROM bookings") == [[len(sale.sold)]], "the booking view")
    regions.back_up_database()
    plane.is_primary_reachable = False
    for role in regions.roles:
        role.kill()

    assert regions.runbook.run("--primary-is-lost") == 0
    assert plane.standby
    resume_sales(plane.standby.url)
    first_sale(plane.standby.url + OPENING)
    listed = (plane.standby.folder / "usher-dr-projector.log").read_text()
    lost = {seat for _, seat, _ in sale.sold} - booked_seats(regions.copy)
    assert len(lost) > 10 and not [seat for seat in lost if f'"{seat}"' not in listed], listed


def test_a_drill_starts_usher_on_the_copies_and_leaves_everything_as_it_was(cleanup: ExitStack, tmp_path: Path) -> None:
    regions = Regions(cleanup, tmp_path)
    plane, follower = regions.plane, regions.plane.processes[FOLLOWER]
    # Stop prod's projector. The drill then starts with undelivered webhooks, and any that arrives came from the drill.
    regions.prod.processes["projector"].kill()
    regions.sale.wait_for_sales(20)
    regions.wait_for_follower()
    delivered = len(regions.prod.shop.accepted)
    assert regions.runbook.run("--drill", kill_after="UpdateService query") == -9
    assert plane.standby and plane.standby.name == "usher-drill"
    assert regions.runbook.run("--drill") == 0
    assert len(regions.prod.shop.accepted) == delivered
    regions.prod.start("projector")

    assert set(plane.services) == {FOLLOWER} and follower.child.poll() is None
    assert "primary UpdateService" not in plane.calls and not plane.aliases
    regions.sale.wait_for_sales(20)
    regions.sale.end()
    regions.wait_for_webhooks(regions.wait_for_follower())


@pytest.mark.parametrize("target", ["new brokers", "a new topic"])
def test_without_a_standby_the_backup_restores_the_log(cleanup: ExitStack, tmp_path: Path, target: str) -> None:
    old = Stack(cleanup, tmp_path / "old")
    postgres = Postgres(cleanup, root("prod").database()["engine_version"])
    prod = Deployment(cleanup, root("prod"), postgres, old.brokers, tmp_path / "prod")
    # Start the backup task on an empty topic, as happens when an environment is first deployed.
    prod.run("migrate")
    files = tmp_path / "efs"
    follower = prod.start("follow", data=files)
    follower.until(lambda: "the copy is up to date" in follower.log.read_text(), "the follower to be up to date")
    prod.start_all()
    opening = Openings(prod.url).schedule("premiere", seats=4000)
    code = Visitor(opening).buy("S1")
    until(lambda: booked_seats(files / "log.usher"), "the booking to reach the backup")
    follower.kill()
    Visitor(opening).buy("S2")
    with postgres.connect("rdsadmin") as superuser:
        until(lambda: superuser.run("SELECT count(*) FROM bookings") == [[2]], "the booking view")
    for process in prod.processes.values():
        process.kill()
    if target == "new brokers":
        old.call("kill-broker", "1")
        prod.brokers = Stack(cleanup, tmp_path / "new").brokers
    else:
        prod.extra_settings = {"USHER_KAFKA__TOPIC": "usher-log-moved"}

    restore = prod.start("restore", data=files)
    assert restore.child.wait() == 0, restore.log.read_text()
    assert '"S2"' in prod.run("projector", "projector", "lost-records")
    prod.run("projector", "projector", "lost-records", "--accept")
    prod.start_all()
    prod.start("follow", data=files)
    resume_sales(prod.url)
    first_sale(opening)
    assert scan(opening, code).status == 201
    until(lambda: booked_seats(files / "log.usher") == {"S1", "S3999"}, "the backup to continue")
