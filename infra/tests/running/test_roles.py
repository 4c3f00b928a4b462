"""prod's roles serve visitors through a proxy that has the load balancer's rules."""

import json
import re
import subprocess
import urllib.request

import pytest
import rotation
from pg8000.exceptions import DatabaseError

from applied import root
from deployment import Deployment
from visitors import Openings, Visitor, request, scan
from workspace import INFRA


@pytest.fixture
def opening(openings: Openings) -> str:
    return openings.schedule(opens_in_s=-60)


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


def test_cost_model_matches_the_real_size_of_the_waiting_room_page(prod: Deployment) -> None:
    page = request("GET", f"{prod.url}/openings/concert").body
    linked = set(re.findall(r'(?:src|href)="(/web/[^"]+)"', page.decode()))
    # The page links all its parts, of which a waiting visitor loads one language and the seat window.
    loaded = [path for path in linked if not re.search(r"/parts/(?!(en|seats|programme-view)\.)", path)]
    paths = ["/openings/concert", *loaded]
    sent = [request("GET", prod.url + path, headers={"Accept-Encoding": "br"}).body for path in paths]
    measured = (len(sent), sum(map(len, sent)) / 1000)
    modelled = re.search(r"PAGE_REQUESTS, PAGE_KB = (\d+), (\d+)", (INFRA / "costs").read_text())
    assert modelled
    assert measured == pytest.approx([int(number) for number in modelled.groups()], rel=0.2), "update infra/costs"


def test_command_role_can_upload_snapshots_and_other_roles_cannot_read_them(prod: Deployment, opening: str) -> None:
    Visitor(opening).join()
    assert "uploaded a snapshot" in prod.run("command", "snapshot")
    with prod.postgres.connect("rdsadmin") as superuser:
        for role in ("usher_projector", "usher_query"):
            query = "SELECT has_table_privilege(:role, 'usher_snapshots.chunks', 'SELECT')"
            assert superuser.run(query, role=role) == [[False]]


def test_only_the_analyst_database_user_can_sign_in_with_iam(prod: Deployment, monkeypatch: pytest.MonkeyPatch) -> None:
    assert "temp_file_limit" not in prod.run("migrate", "migrate", "--analyst"), (
        "the parameter group sets temp_file_limit, so migrate must not warn about it"
    )
    with prod.postgres.connect("rdsadmin") as superuser:
        # Secret rotation copies the settings of `usher_analyst` to the IAM login. Only a superuser may set
        # `temp_file_limit`, so the rotation must skip that setting instead of failing.
        superuser.run("ALTER ROLE usher_analyst SET temp_file_limit = '1GB'")
    monkeypatch.setenv("POSTGRES_ADMIN", "rds!db")
    monkeypatch.setenv("POSTGRES_HOST", f"127.0.0.1:{prod.postgres.port}")
    monkeypatch.setenv("POSTGRES_CA_URL", prod.postgres.authority)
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


def test_the_backup_task_copies_the_log_to_a_file(prod: Deployment) -> None:
    follow = prod.start("follow")
    follow.until(lambda: "the copy is up to date" in follow.log.read_text(), "the copy to be up to date")
    follow.child.terminate()
    assert follow.child.wait() == 0
    assert (prod.folder / "follow/log.usher").stat().st_size > 0
