"""Rotates the Redis passwords of usher's roles. ElastiCache allows two per user, so the previous one stays valid."""

import os
import secrets
import time

import boto3

Value = dict[str, str]

# A change takes about four minutes. Two waits must fit into the function's timeout of 15 minutes.
TIMEOUT_S = 420


class Passwords:
    """Rotates the passwords of ElastiCache users."""

    def new(self, role: str, _old: Value) -> Value:
        """A new password for the role's user."""
        return {"username": f"{os.environ['NAME']}-{role}", "password": secrets.token_urlsafe(32)}

    def install(self, _role: str, value: Value, old: Value) -> None:
        """Sets the user's passwords to the new one and the previous one."""
        user = value["username"]
        passwords = [value["password"], *([old["password"]] if old else [])]
        # An earlier attempt may still be in progress, and only an active user can be changed.
        _wait_until_active(user)
        boto3.client("elasticache").modify_user(
            UserId=user, AuthenticationMode={"Type": "password", "Passwords": passwords}
        )
        _wait_until_active(user)

    def check(self, value: Value) -> None:
        """Does nothing: `install` waited for the user to become active, and this function cannot reach Redis."""


def _wait_until_active(user: str) -> None:
    cache, deadline = boto3.client("elasticache"), time.monotonic() + TIMEOUT_S
    while cache.describe_users(UserId=user)["Users"][0]["Status"] != "active":
        if time.monotonic() > deadline:
            raise TimeoutError(f"{user} is still being changed after {TIMEOUT_S} s")
        time.sleep(5)
