"""The provider accepts every root, and the guard does its job."""

import pytest

from workspace import shared


@pytest.mark.parametrize("root", ["account", "dev", "prod", "dr"])
def test_a_root_is_valid(root: str) -> None:
    shared().run(root, "init", "-backend=false")
    assert "Warning" not in shared().run(root, "validate")


def test_a_guard_refuses_deletion_and_replacement() -> None:
    shared().run("modules/guard", "apply", "-auto-approve", '-var=ids=["log"]')
    for change in (["-destroy", '-var=ids=["log"]'], ['-var=ids=["another"]']):
        assert "Instance cannot be destroyed" in shared().terraform("modules/guard", "plan", *change).stderr
