"""Key rings of draws, passes and receipts, as in usher's settings: the first key signs, the others still verify."""

import json
import secrets
from datetime import UTC, datetime

Value = dict[str, str]

# Length of a secret in the format that usher requires: 32 bytes as base64url.
LENGTH = 43


class Ring:
    """Rotates a key ring.

    The second key is the next one to sign. Every instance therefore knows a key for a month before any instance
    signs with it, and instances need not reload at the same time.
    """

    def __init__(self, keep: int | None) -> None:
        """`keep` is the maximum number of keys, including retired ones. None keeps all keys."""
        self.keep = keep

    def new(self, _role: str, old: Value) -> Value:
        """Promotes the second key to signing key, and generates its successor."""
        match json.loads(old.get("keys", "[]")):
            case [used, following, *older]:
                ring = [following, _key(), used, *older]
            case keys:
                ring = [*keys, _key(), _key()][:2]
        return {"keys": json.dumps(ring[: self.keep])}

    def install(self, _role: str, _value: Value, _old: Value) -> None:
        """Does nothing: usher reads the ring directly from the secret."""

    def check(self, value: Value) -> None:
        """Raises if usher would reject the ring: duplicate ids, or a secret of the wrong length."""
        keys = json.loads(value["keys"])
        if len({key["id"] for key in keys}) != len(keys) or any(len(key["secret"]) != LENGTH for key in keys):
            raise ValueError("a ring has different ids, and secrets of 43 characters")


def _key() -> dict[str, str]:
    return {"id": f"{datetime.now(UTC):%Y-%m-%d}-{secrets.token_hex(3)}", "secret": secrets.token_urlsafe(32)}
