"""prod's roles serve visitors through a proxy that has the load balancer's rules."""

import json
import os
import re
import subprocess
import urllib.request
import uuid
from collections.abc import Iterator
from contextlib import ExitStack
from datetime import UTC, datetime

import ahead
import pytest
import rotation
from conftest import reset
from pg8000.exceptions import DatabaseError

from applied import root
from deployment import Deployment
from servers import Postgres
from visitors import Visitor, request, scan, schedule
from workspace import INFRA


@pytest.fixture(scope="module")
def prod(moto: str, postgres: Postgres, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Deployment]:
    reset(moto)
    with ExitStack() as cleanup:
        brokers, folder = os.environ["USHER_KAFKA__BROKERS"], tmp_path_factory.mktemp("prod")
        deployment = Deployment(cleanup, root("prod"), postgres, brokers, folder)
        deployment.start_all()
        yield deployment


@pytest.fixture
def opening(prod: Deployment) -> str:
    url = f"{prod.url}/v1/openings/concert-{uuid.uuid4().hex[:8]}"
    schedule(url)
    return url


def test_a_visitor_queues_books_and_is_checked_in(opening: str) -> None:
    visitor = Visitor(opening)
    joined = visitor.join().json()
    assert request("GET", f"{visitor.ticket}?after={joined['as_of']}").json()["state"] != "left"
    assert request("GET", f"{opening}?after={joined['as_of']}").json()["seats"]["free"] == 20
    with urllib.request.urlopen(f"{opening}/updates", timeout=30) as stream:
        assert stream.headers["Content-Type"].startswith("text/event-stream")
    assert scan(opening, Visitor(opening).buy("S1")).status == 201


def test_public_keys_are_served_and_operational_routes_are_not(prod: Deployment) -> None:
    for path in ("jwks.json", "usher-receipts.json"):
        assert len(request("GET", f"{prod.url}/.well-known/{path}").json()["keys"]) == 2
    for path in ("metrics", "health/ready"):
        assert request("GET", f"{prod.url}/{path}").status == 404


def through_cloudfront(viewer: str, headers: dict[str, str]) -> dict[str, str]:
    """Runs the distribution's function on a viewer's headers, and appends the address as CloudFront does."""
    function = root("prod").one("aws_cloudfront_function")
    [behaviour] = root("prod").one("aws_cloudfront_distribution")["default_cache_behavior"]
    assert behaviour["function_association"] == [{"event_type": "viewer-request", "function_arn": function["arn"]}]
    event = json.dumps({"request": {"headers": {name: {"value": value} for name, value in headers.items()}}})
    script = f"{function['code']}; console.log(JSON.stringify(handler({event}).headers))"
    sent = {name: it["value"] for name, it in json.loads(subprocess.check_output(["node", "-e", script])).items()}
    return sent | {"x-forwarded-for": ",".join(filter(None, [sent.get("x-forwarded-for"), viewer]))}


def test_rate_limit_is_per_client_address_and_ignores_a_spoofed_forwarded_for(opening: str) -> None:
    def limit(headers: dict[str, str]) -> tuple[str, int]:
        response = Visitor(opening).join(headers)
        remaining = re.search(r"r=(\d+)", response.headers["RateLimit"])
        assert remaining
        return response.headers["RateLimit-Policy"], int(remaining[1])

    stranger = through_cloudfront("192.0.2.1", {})
    policy, fresh = limit(stranger)
    assert "q=10000;" in policy
    assert min(limit(stranger)[1] for _ in range(50)) < fresh
    assert limit(through_cloudfront("203.0.113.9", {})) == (policy, fresh)
    assert limit(through_cloudfront("203.0.113.10", {"x-forwarded-for": "192.0.2.1"})) == (policy, fresh)


def test_the_scaling_function_can_read_the_list_of_openings(prod: Deployment, opening: str) -> None:
    joined = Visitor(opening).join().json()
    request("GET", f"{opening}?after={joined['as_of']}").json()
    openings = list(ahead._openings(f"{prod.url}/v1/openings"))  # noqa: SLF001
    assert sum(ahead.visitors(it, {"default": 0}, datetime.now(UTC)) for it in openings) > 0
    assert not any(ahead.is_stalled(it) for it in openings)


def test_cost_model_matches_the_real_size_of_the_waiting_room_page(prod: Deployment) -> None:
    page = request("GET", f"{prod.url}/openings/concert").body
    paths = ["/openings/concert", *set(re.findall(r'(?:src|href)="(/web/[^"]+)"', page.decode()))]
    sent = [request("GET", prod.url + path, headers={"Accept-Encoding": "gzip"}).body for path in paths]
    measured = (len(sent), sum(map(len, sent)) / 1000)
    modelled = re.search(r"PAGE_REQUESTS, PAGE_KB = (\d+), (\d+)", (INFRA / "costs").read_text())
    assert modelled
    assert measured == pytest.approx([int(number) for number in modelled.groups()], rel=0.2), "update infra/costs"


def test_command_role_can_upload_snapshots_and_other_roles_cannot_read_them(prod: Deployment, opening: str) -> None:
    Visitor(opening).join()
    task = prod.start("snapshot", prod.containers["command"] | {"command": ["snapshot"]})
    assert task.child.wait() == 0 and "uploaded a snapshot" in task.log.read_text(), task.log.read_text()
    with prod.postgres.connect("rdsadmin") as superuser:
        for role in ("usher_projector", "usher_query"):
            query = "SELECT has_table_privilege(:role, 'usher_snapshots.chunks', 'SELECT')"
            assert superuser.run(query, role=role) == [[False]]


def test_kafka_brokers_allow_the_session_timeout_that_the_command_role_uses(prod: Deployment) -> None:
    properties = prod.tf_state.one("aws_msk_configuration")["server_properties"]
    minimum = dict(line.split("=") for line in properties.splitlines())["group.min.session.timeout.ms"]
    assert int(minimum) <= int(prod.setting("USHER_KAFKA__SESSION_TIMEOUT_MS"))


def test_only_the_analyst_database_user_can_sign_in_with_iam(prod: Deployment, monkeypatch: pytest.MonkeyPatch) -> None:
    migrate = prod.start("migrate", prod.containers["migrate"] | {"command": ["migrate", "--analyst"]})
    assert migrate.child.wait() == 0, migrate.log.read_text()
    assert "temp_file_limit" not in migrate.log.read_text(), "the parameter group sets it"
    with prod.postgres.connect("rdsadmin") as superuser:
        # A setting that the rotation is not allowed to copy must not make it fail.
        superuser.run("ALTER ROLE usher_analyst SET temp_file_limit = '1GB'")
    monkeypatch.setenv("POSTGRES_ADMIN", "rds!db")
    monkeypatch.setenv("POSTGRES_HOST", f"127.0.0.1:{prod.postgres.port}")
    logins = rotation.KINDS["postgres"]
    for _ in range(2):
        logins.install("migrate", logins.new("migrate", {"username": "usher_migrate_a"}), {})
    with prod.postgres.connect("rdsadmin") as superuser:
        # RDS exempts only the membership through its own role, by which the administrator may grant `rds_iam`.
        members = """
            WITH RECURSIVE members AS (
                SELECT 'rds_iam'::regrole::oid AS id
                UNION SELECT member FROM pg_auth_members, members
                WHERE roleid = id AND member <> 'rds_superuser'::regrole
            ) SELECT rolname FROM members JOIN pg_roles ON oid = id WHERE rolcanlogin"""
        assert superuser.run(members) == [["usher_analyst_iam"]]
    with prod.postgres.connect("usher_analyst_iam") as analyst:
        assert analyst.run("SHOW statement_timeout") == [["30s"]]
        assert analyst.run("SHOW temp_file_limit") == [["10GB"]]
        assert analyst.run("SHOW enable_seqscan") == [["off"]]
        [[view], *_] = analyst.run("SELECT viewname FROM pg_views WHERE schemaname = 'analytics'")
        analyst.run(f"SELECT * FROM {view}")
        with pytest.raises(DatabaseError, match="permission denied"):
            analyst.run("SELECT * FROM usher_subjects.keys")


def test_standby_follower_copies_the_log_to_a_file(prod: Deployment) -> None:
    follow = prod.start("follow", dict(root("dr", "standby_has_no_cloudfront").containers())["follow"])
    follow.until(lambda: "the copy is up to date" in follow.log.read_text(), "the copy")
    follow.child.terminate()
    assert follow.child.wait() == 0
    assert (prod.folder / "follow/log.usher").stat().st_size > 0
