"""Secret rotation, on a real Postgres. The previous value stays valid until the next rotation."""

import json
import os
import ssl
import uuid
from itertools import pairwise
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import boto3
import pytest
import redis_users
import rotation
from botocore.stub import Stubber
from pg8000.exceptions import DatabaseError
from pg8000.native import Connection

from applied import root
from lambdas import invoke
from servers import Postgres

NAME = "usher-prod"


@pytest.fixture(autouse=True)
def account(aws: str, postgres: Postgres, monkeypatch: pytest.MonkeyPatch) -> None:
    """Sets the function's environment, and stores the admin password in Secrets Manager as RDS does."""
    assert aws
    admin = {"username": "postgres", "password": postgres.password}
    secret = boto3.client("secretsmanager").create_secret(Name="rds!db", SecretString=json.dumps(admin))
    monkeypatch.setenv("POSTGRES_ADMIN", secret["ARN"])
    monkeypatch.setenv("POSTGRES_HOST", f"127.0.0.1:{postgres.port}")
    monkeypatch.setenv("POSTGRES_CA_URL", postgres.authority)
    monkeypatch.setenv("NAME", NAME)


def initialise_secret(name: str) -> str:
    """Creates a secret and its first value as Terraform does, and returns its ARN."""
    arn = str(boto3.client("secretsmanager").create_secret(Name=f"{NAME}/{name}")["ARN"])
    assert rotation.handler({"begin": arn}, None) == {"secret": f"{NAME}/{name}"}
    return arn


def rotate(arn: str) -> None:
    """Runs the four rotation steps, each twice, because Secrets Manager may repeat a step."""
    token = str(uuid.uuid4())
    for step in ("createSecret", "setSecret", "testSecret", "finishSecret"):
        for _ in range(2):
            rotation.handler({"SecretId": arn, "ClientRequestToken": token, "Step": step}, None)


def value(arn: str) -> dict[str, str]:
    """The secret's current value, which is the one that usher reads."""
    manager = boto3.client("secretsmanager")
    read: dict[str, str] = json.loads(manager.get_secret_value(SecretId=arn, VersionStage="AWSCURRENT")["SecretString"])
    return read


def connect(secret: dict[str, str]) -> Connection:
    """Connects to Postgres with the secret's credentials."""
    host, port = os.environ["POSTGRES_HOST"].split(":")
    login, password = secret["username"], secret["password"]
    return Connection(login, password=password, host=host, port=int(port), database="usher")


def test_old_password_stays_valid_until_the_second_rotation() -> None:
    arn = initialise_secret("query/postgres")
    first = value(arn)
    old_connection = connect(first)
    rotate(arn)
    second = value(arn)
    assert second["username"] != first["username"]
    for secret in (first, second):
        assert connect(secret).run("SELECT 1") == [[1]]
    rotate(arn)
    assert old_connection.run("SELECT 1") == [[1]]
    with pytest.raises(DatabaseError, match="password authentication failed"):
        connect(first)


def test_a_rotation_needs_only_the_actions_in_the_functions_policy() -> None:
    arn, token = initialise_secret("query/postgres"), str(uuid.uuid4())
    first, local = value(arn), {key: it for key, it in os.environ.items() if key.startswith("POSTGRES_")}
    for step in ("createSecret", "setSecret", "testSecret", "finishSecret"):
        invoke(root("prod"), "rotation", {"SecretId": arn, "ClientRequestToken": token, "Step": step}, **local)
    assert value(arn) != first


def test_the_function_refuses_a_server_certificate_with_the_wrong_ca_or_hostname(
    postgres: Postgres, monkeypatch: pytest.MonkeyPatch
) -> None:
    # Debian's bundle, because a Python with an OpenSSL of its own has other default paths.
    public_authorities = Path("/etc/ssl/certs/ca-certificates.crt").as_uri()
    for name, wrong in {"POSTGRES_CA_URL": public_authorities, "POSTGRES_HOST": f"localhost:{postgres.port}"}.items():
        with monkeypatch.context() as changed, pytest.raises(ssl.SSLCertVerificationError):  # noqa: PT012
            changed.setenv(name, wrong)
            rotation.KINDS["postgres"].check({"username": "postgres", "password": postgres.password})


def test_initialising_a_secret_twice_keeps_its_first_value() -> None:
    arn = initialise_secret("query/postgres")
    first = value(arn)
    rotation.handler({"begin": arn}, None)
    assert value(arn) == first


def test_each_role_has_only_the_database_privileges_it_needs() -> None:
    roles = {
        role: connect(value(initialise_secret(f"{role}/postgres")))
        for role in ("migrate", "projector", "query", "command", "handover")
    }
    suffix = uuid.uuid4().hex
    seats, subjects = f"public.seats_{suffix}", f"usher_subjects.keys_{suffix}"
    staff, outbox = f"usher_staff.keys_{suffix}", f"usher_webhooks.messages_{suffix}"
    for table in (seats, subjects, staff, outbox):
        roles["migrate"].run(f"CREATE TABLE {table} (id int)")
    allowed = {
        "projector": [f"INSERT INTO {seats} VALUES (1)", f"TRUNCATE {seats}"],
        "query": [f"SELECT * FROM {seats}, {staff}, {outbox}"],
        "command": [f"INSERT INTO {subjects} VALUES (1)", f"DELETE FROM {staff}", f"UPDATE {outbox} SET id = 1"],
        "handover": [f"SELECT * FROM {seats}, {subjects}, {staff}, {outbox}"],
    }
    refused = {
        "projector": [f"SELECT * FROM {subjects}", f"DROP TABLE {seats}"],
        "query": [f"INSERT INTO {seats} VALUES (1)", f"SELECT * FROM {subjects}", f"DELETE FROM {staff}"],
        "command": [f"SELECT * FROM {seats}"],
        "handover": [f"DELETE FROM {table}" for table in (seats, subjects, staff, outbox)],
    }
    for role, statements in allowed.items():
        for statement in statements:
            roles[role].run(statement)
    for role, statements in refused.items():
        for statement in statements:
            with pytest.raises(DatabaseError, match=r"permission denied|must be owner"):
                roles[role].run(statement)
    for table in (seats, subjects, staff, outbox):
        roles["migrate"].run(f"DROP TABLE {table}")


def keys(arn: str) -> list[str]:
    """The key ids in a key ring, in order."""
    return [key["id"] for key in json.loads(value(arn)["keys"])]


def test_new_key_joins_the_key_ring_one_rotation_before_it_becomes_active() -> None:
    for kind in ("draw", "pass", "receipt"):
        arn = initialise_secret(f"command/{kind}")
        rings = [keys(arn)]
        for _ in range(4):
            rotate(arn)
            rings.append(keys(arn))
        for before, after in pairwise(rings):
            assert after[0] == before[1], "a rotation must activate the next key"
            assert before[0] in after, "a rotation must keep the previous key"


def test_first_draw_key_is_still_in_the_key_ring_after_twelve_rotations() -> None:
    arn = initialise_secret("command/draw")
    first = keys(arn)[0]
    for _ in range(12):
        rotate(arn)
    assert first in keys(arn)


def test_rotation_never_drops_a_receipt_key() -> None:
    arn = initialise_secret("command/receipt")
    for _ in range(40):
        before = set(keys(arn))
        rotate(arn)
        assert before < set(keys(arn))


def test_redis_rotation_keeps_the_old_password_and_waits_for_pending_changes(monkeypatch: pytest.MonkeyPatch) -> None:
    cache = boto3.client("elasticache")
    passwords = redis_users.Passwords()
    old = passwords.new("query", {})
    new = passwords.new("query", old)
    assert new["username"] == "usher-prod-query"
    # moto cannot modify ElastiCache users, so a Stubber validates the requests against AWS's API model.
    with Stubber(cache) as stubber:
        mode: dict[str, Any] = {"Type": "password", "Passwords": [new["password"], old["password"]]}
        # Four minutes for an earlier change, and four for this one.
        statuses = [{"Users": [{"Status": status}]} for status in ["modifying"] * 48 + ["active"]]
        for status in statuses:
            stubber.add_response("describe_users", status)
        stubber.add_response("modify_user", {}, {"UserId": "usher-prod-query", "AuthenticationMode": mode})
        for status in statuses:
            stubber.add_response("describe_users", status)
        slept: list[float] = []
        monkeypatch.setattr(redis_users, "time", SimpleNamespace(sleep=slept.append, monotonic=lambda: sum(slept)))
        monkeypatch.setattr(boto3, "client", lambda _: cache)
        passwords.install("query", new, old)
        stubber.assert_no_pending_responses()
    [function] = [it.values for it in root("prod").all("aws_lambda_function") if "rotation" in it.address]
    assert sum(slept) == 480 and function["timeout"] > 2 * redis_users.TIMEOUT_S


def test_unknown_rotation_step_raises_an_error_that_names_it() -> None:
    arn = initialise_secret("command/draw")
    with pytest.raises(ValueError, match="no step dance"):
        rotation.handler({"SecretId": arn, "ClientRequestToken": str(uuid.uuid4()), "Step": "dance"}, None)
