"""Generates and rotates secrets, and installs them on the servers.

Secrets Manager calls this function in four steps per rotation. Terraform calls it once with `begin`, to create the
first value. Secrets are named NAME/ROLE/KIND, e.g. usher-prod/query/postgres. The previous value stays valid until
the next rotation, so that roles keep working while they fetch the new one.
"""

import json
import logging
import os
from collections.abc import Mapping
from typing import Any, Protocol

import boto3
import database
import redis_users
import rings
import webhooks

Value = dict[str, str]


class Kind(Protocol):
    """The rotation steps for one kind of secret."""

    def new(self, role: str, old: Value) -> Value:
        """Generates the value that replaces `old`, which is empty the first time."""

    def install(self, role: str, value: Value, old: Value) -> None:
        """Makes the server accept the new value. Idempotent."""

    def check(self, value: Value) -> None:
        """Raises if the new value does not work."""


KINDS: Mapping[str, Kind] = {
    "postgres": database.Logins(),
    "redis": redis_users.Passwords(),
    "draw": rings.Ring(keep=36),
    "pass": rings.Ring(keep=3),
    # QR codes and receipts never expire. A secret of 64 KB holds 60 years of monthly keys.
    "receipt": rings.Ring(keep=None),
    "webhooks": webhooks.Receivers(),
}

log = logging.getLogger()
log.setLevel(logging.INFO)


def handler(event: Mapping[str, str], _context: object) -> dict[str, str]:
    """Runs one rotation step, or creates the first value. Returns only the secret's name, never its value."""
    manager = boto3.client("secretsmanager")
    arn = event.get("begin") or event["SecretId"]
    described = manager.describe_secret(SecretId=arn)
    name, stages = described["Name"], described.get("VersionIdsToStages", {})
    role, kind = name.removeprefix(os.environ["NAME"] + "/").split("/")
    rotator = KINDS[kind]
    if "begin" in event:
        if not any("AWSCURRENT" in names for names in stages.values()):
            value = rotator.new(role, {})
            rotator.install(role, value, {})
            manager.put_secret_value(SecretId=arn, SecretString=json.dumps(value))
            log.info("%s has its first value", name)
        return {"secret": name}

    version = event["ClientRequestToken"]
    if "AWSCURRENT" in stages.get(version, []):
        return {"secret": name}
    old = _read(manager, arn, VersionStage="AWSCURRENT")
    match event["Step"]:
        case "createSecret":
            try:
                _read(manager, arn, VersionId=version)
            except manager.exceptions.ResourceNotFoundException:
                new = json.dumps(rotator.new(role, old))
                manager.put_secret_value(
                    SecretId=arn, ClientRequestToken=version, SecretString=new, VersionStages=["AWSPENDING"]
                )
        case "setSecret":
            rotator.install(role, _read(manager, arn, VersionId=version), old)
        case "testSecret":
            rotator.check(_read(manager, arn, VersionId=version))
        case "finishSecret":
            current = next(version_id for version_id, names in stages.items() if "AWSCURRENT" in names)
            manager.update_secret_version_stage(
                SecretId=arn, VersionStage="AWSCURRENT", MoveToVersionId=version, RemoveFromVersionId=current
            )
            log.info("%s has a new value", name)
        case step:
            raise ValueError(f"there is no step {step}")
    return {"secret": name}


def _read(manager: Any, arn: str, **selector: str) -> Value:
    value: Value = json.loads(manager.get_secret_value(SecretId=arn, **selector)["SecretString"])
    return value
