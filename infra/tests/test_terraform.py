"""Every root module passes `terraform validate`, and modules/guard prevents deletion."""

import pytest

from workspace import shared_workspace


@pytest.mark.parametrize("root", ["account", "dev", "prod", "dr"])
def test_root_module_validates_without_warnings(root: str) -> None:
    shared_workspace().run(root, "init", "-backend=false")
    assert "Warning" not in shared_workspace().run(root, "validate")


def test_guard_module_makes_terraform_refuse_to_destroy_or_replace_guarded_resources() -> None:
    shared_workspace().run("modules/guard", "apply", "-auto-approve", '-var=ids=["log"]')
    for change in (["-destroy", '-var=ids=["log"]'], ['-var=ids=["another"]']):
        assert "Instance cannot be destroyed" in shared_workspace().terraform("modules/guard", "plan", *change).stderr
