"""Key rings of draws, passes and receipts, as in usher's settings: the first key signs, the others still verify."""

import json
import secrets
from datetime import UTC, datetime

Value = dict[str, str]

# 32 bytes as base64url, which is what usher takes.
LENGTH = 43


class Ring:
    """Keys in the order in which usher has them.

    The second key is the next to be used. So every instance knows a key for a whole month before any uses it, and
    nothing has to happen at once.
    """

    def __init__(self, keep: int | None) -> None:
        """`keep`: how many keys there are at most, with those that are used no more. None: all are kept."""
        self.keep = keep

    def new(self, _role: str, old: Value) -> Value:
        """Uses the next key, and makes one for the time after it."""
        match json.loads(old.get("keys", "[]")):
            case [used, following, *older]:
                ring = [following, _key(), used, *older]
            case keys:
                ring = [*keys, _key(), _key()][:2]
        return {"keys": json.dumps(ring[: self.keep])}

    def install(self, _role: str, _value: Value, _old: Value) -> None:
        """No server has it: usher reads it."""

    def check(self, value: Value) -> None:
        """Whether usher would take it."""
        keys = json.loads(value["keys"])
        if len({key["id"] for key in keys}) != len(keys) or any(len(key["secret"]) != LENGTH for key in keys):
            raise ValueError("a ring has different ids, and secrets of 43 characters")


def _key() -> dict[str, str]:
    return {"id": f"{datetime.now(UTC):%Y-%m-%d}-{secrets.token_hex(3)}", "secret": secrets.token_urlsafe(32)}
