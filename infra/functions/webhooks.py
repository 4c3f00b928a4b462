"""Initialises the secret that lists the webhook receivers. Operators edit the list by hand afterwards."""

Value = dict[str, str]


class Receivers:
    """usher's setting webhooks.receivers, which is not rotated."""

    def new(self, _role: str, old: Value) -> Value:
        """Returns the existing list, or an empty one the first time."""
        return old or {"receivers": "[]"}

    def install(self, _role: str, _value: Value, _old: Value) -> None:
        """Does nothing: usher reads the list directly from the secret."""

    def check(self, _value: Value) -> None:
        """Does nothing: usher validates the list at startup."""
