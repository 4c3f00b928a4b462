"""The real roles run with the environment that their task definitions state, over real servers.

Put in are only other addresses, and no TLS where the servers here have none. Secrets come from Secrets Manager, made by
the function that rotates them, so this also shows that each role's rights in Postgres and Redis are enough.
"""

import hashlib
import json
import os
import secrets
import socket
import subprocess
import time
import urllib.error
import urllib.request
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import boto3
import pytest
from rotation import KINDS

from applied import Root, root

BINARY = os.environ.get("USHER_BINARY", str(Path(__file__).parents[2] / "target/debug/usher"))
SERVING = ("command", "projector", "watch", "query")
# prod's tests configure its hash.
OPERATOR = "an-operator-key-for-this-test-alone"
WITHIN_S = 120


@pytest.fixture
def prod(aws: str, monkeypatch: pytest.MonkeyPatch) -> Root:
    """What Terraform makes, with real values in its secrets."""
    assert aws
    made, postgres = root("prod"), urlsplit(os.environ["USHER_POSTGRES__URL"])
    admin = json.dumps({"username": postgres.username, "password": postgres.password})
    manager = boto3.client("secretsmanager")
    monkeypatch.setenv("POSTGRES_ADMIN", manager.create_secret(Name="rds!db", SecretString=admin)["ARN"])
    monkeypatch.setenv("POSTGRES_HOST", f"{postgres.hostname}:{postgres.port}")
    monkeypatch.setenv("NAME", "usher-prod")
    rights = {it.values["user_name"]: it.values["access_string"] for it in made.all("aws_elasticache_user")}
    for secret in made.all("aws_secretsmanager_secret"):
        _, role, kind = secret.values["name"].split("/")
        value = KINDS[kind].new(role, {})
        if kind == "redis":
            redis(value["username"], value["password"], rights[value["username"]])
        else:
            KINDS[kind].install(role, value, {})
        manager.create_secret(Name=secret.values["arn"], SecretString=json.dumps(value))
    return made


def redis(user: str, password: str, rights: str) -> None:
    """Makes a user as ElastiCache does, with what it may do."""
    url = os.environ["USHER_REDIS__URL"]
    asked = ["redis-cli", "-u", url, "ACL", "SETUSER", user, "reset", f">{password}", *rights.split()]
    assert subprocess.run(asked, capture_output=True, text=True, check=True).stdout == "OK\n"


def environment(container: dict[str, Any], listen: str, folder: Path) -> dict[str, str]:
    """What the container is told, with addresses of this machine."""
    told = {it["name"]: it["value"] for it in container["environment"]}
    here = {
        "USHER_HTTP__LISTEN": listen,
        "USHER_DATA__DIR": str(folder),
        "USHER_KAFKA__BROKERS": os.environ["USHER_KAFKA__BROKERS"],
        "USHER_KAFKA__SECURITY": "plaintext",
        "USHER_KAFKA__MECHANISM": "",
        "USHER_REDIS__URL": os.environ["USHER_REDIS__URL"],
        "USHER_POSTGRES__URL": "postgres://" + os.environ["USHER_POSTGRES__URL"].rpartition("@")[2],
    }
    machine = {key: value for key, value in os.environ.items() if key.startswith("AWS_") or key == "PATH"}
    return machine | told | {key: value for key, value in here.items() if key in told}


@pytest.fixture
def running(prod: Root, tmp_path: Path) -> Iterator[dict[str, str]]:
    """The roles, each with its address."""
    containers = dict(prod.containers())
    migrate = environment(containers["migrate"], "", tmp_path)
    done = subprocess.run(
        [BINARY, *containers["migrate"]["command"]], env=migrate, capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, done.stderr
    addresses = {}
    with ExitStack() as ending:
        for role in SERVING:
            with socket.socket() as free:
                free.bind(("127.0.0.1", 0))
                listen = f"127.0.0.1:{free.getsockname()[1]}"
            folder = tmp_path / role
            folder.mkdir()
            log = ending.enter_context((tmp_path / f"{role}.log").open("w"))
            told = environment(containers[role], listen, folder)
            process = subprocess.Popen([BINARY, *containers[role]["command"]], env=told, stderr=log)
            ending.callback(process.wait, 60)
            ending.callback(process.terminate)
            addresses[role] = f"http://{listen}"
            ready(process, addresses[role], tmp_path / f"{role}.log")
        yield addresses


def test_the_log_is_followed_into_a_file(running: dict[str, str], tmp_path: Path) -> None:
    assert running
    follow = dict(root("dr").containers())["follow"]
    told = environment(follow, "", tmp_path)
    command = [part.replace("/data/", f"{tmp_path}/") for part in follow["command"]]
    with (tmp_path / "follow.log").open("w") as log:
        process = subprocess.Popen([BINARY, *command], env=told, stderr=log, stdout=subprocess.PIPE, text=True)
    try:
        until = time.monotonic() + WITHIN_S
        while "the copy is up to date" not in (tmp_path / "follow.log").read_text():
            assert process.poll() is None and time.monotonic() < until, (tmp_path / "follow.log").read_text()
            time.sleep(0.2)
    finally:
        process.terminate()
        said, _ = process.communicate(timeout=60)
    assert process.returncode == 0 and "records copied and verified" in said
    assert (tmp_path / "log.usher").stat().st_size > 0


def ready(process: subprocess.Popen[bytes], address: str, log: Path) -> None:
    """Waits until a role says that all of it is well."""
    until, said = time.monotonic() + WITHIN_S, ""
    while time.monotonic() < until and process.poll() is None:
        try:
            urllib.request.urlopen(f"{address}/health/ready", timeout=5)
        except urllib.error.HTTPError as error:
            said = error.read().decode()
        except OSError as error:
            said = str(error)
        else:
            return
        time.sleep(0.2)
    pytest.fail(f"{address} is not ready: {said}\n{log.read_text()}")


def ask(method: str, url: str, body: bytes = b"", key: str = "") -> Any:
    """Asks usher for something, and answers with what it says."""
    headers = {"Content-Type": "application/json"} | ({"Authorization": f"Bearer {key}"} if key else {})
    request = urllib.request.Request(url, data=body or None, method=method, headers=headers)
    with urllib.request.urlopen(request, timeout=30) as answer:
        return json.load(answer)


def test_a_visitor_gets_a_place_and_sees_it(running: dict[str, str]) -> None:
    opening = f"concert-{secrets.token_hex(4)}"
    sample = subprocess.run([BINARY, "sample"], capture_output=True, check=True).stdout
    ask("PUT", f"{running['command']}/v1/openings/{opening}", sample, OPERATOR)
    ticket = hashlib.sha256(secrets.token_bytes(32)).hexdigest()
    joined = ask("PUT", f"{running['command']}/v1/openings/{opening}/tickets/{ticket}")
    seen = ask("GET", f"{running['query']}/v1/openings/{opening}/tickets/{ticket}?after={joined['as_of']}")
    assert seen["state"] == "lobby"
    status = ask("GET", f"{running['query']}/v1/openings/{opening}?after={joined['as_of']}")
    assert status["seats"]["free"] > 0


def test_command_has_keys_for_qr_codes_and_receipts(running: dict[str, str]) -> None:
    assert len(ask("GET", f"{running['command']}/.well-known/usher-receipts.json")["keys"]) == 2
