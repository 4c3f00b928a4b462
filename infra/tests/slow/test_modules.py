"""The modules pass their own `terraform test`."""

import pytest

from applied import terraform_test
from workspace import INFRA


@pytest.mark.parametrize("module", sorted(path.parent.name for path in INFRA.glob("modules/*/tests")))
def test_each_terraform_module_passes_its_own_tests(module: str) -> None:
    terraform_test(f"modules/{module}")
