"""Every file that names a version of a tool names the tested one."""

import re
import tomllib

import pytest

from workspace import INFRA


def find(pattern: str, path: str) -> list[str]:
    """The matches in a file of the repository, of which there must be at least one."""
    found = re.findall(pattern, (INFRA.parent / path).read_text(), re.MULTILINE)
    assert found, f"{path} must contain {pattern}"
    return found


[TERRAFORM] = find(r"^TERRAFORM_VERSION=(.*)", "infra/tools.sh")
[AWS_PROVIDER] = find(r"^AWS_PROVIDER_VERSION=(.*)", "infra/tools.sh")


@pytest.mark.parametrize("root", sorted(it.parent.name for it in INFRA.glob("*/terraform.tf")))
def test_a_new_clone_takes_the_tested_providers_and_any_terraform_since_1_11(root: str) -> None:
    path = f"infra/{root}/terraform.tf"

    assert find(r'required_version = "(.*)"', path) == [">= 1.11"]
    assert find(r'"hashicorp/aws", version = "(.*)"', path) == [AWS_PROVIDER]
    for provider in find(r"source = .*", path):
        assert re.search(r'version = "\d+\.\d+\.\d+"', provider)


def test_the_manual_names_the_tested_terraform() -> None:
    assert find(r"\[Terraform\]\S+ ([\d.]+)", "docs/operate/aws/README.md") == [TERRAFORM]


def test_the_dockerfile_and_both_pipelines_use_one_debian_release_and_the_workspaces_rust() -> None:
    paths = ("Dockerfile", ".gitlab-ci.yml", "infra/modules/pipeline/main.tf")
    tags = {tag for path in paths for tag in find(r'/rust:([^\s"]+)', path)}
    rust = tomllib.loads((INFRA.parent / "Cargo.toml").read_text())["workspace"]["package"]["rust-version"]

    assert len(tags) == 1
    assert re.fullmatch(rf"{re.escape(rust)}\.\d+-[a-z]+", tags.pop())


def test_both_pipelines_check_with_the_same_commands() -> None:
    command = r"^ +- (?!if:)(.*)"

    assert find(command, ".gitlab-ci.yml") == find(command, "infra/modules/pipeline/steps/check.yml")


def test_the_scanners_are_pinned_by_digest() -> None:
    for command in find(r"docker run .*\n.*", "infra/modules/pipeline/steps/image.yml"):
        assert re.search(r"@sha256:[0-9a-f]{64}\b", command)


def test_the_functions_ship_the_tested_postgres_driver() -> None:
    assert find(r"^pg8000==\S+", "infra/functions/requirements.txt") == find(r"^pg8000==\S+", "infra/requirements.txt")


def test_the_checks_the_release_step_and_the_functions_use_the_projects_python() -> None:
    version = find(r"^\d+\.\d+$", ".python-version")

    assert find(r"^PYTHON_RELEASE=(\d+\.\d+)\.", "infra/tools.sh") == version
    assert find(r"^ +python: (.*)", "infra/modules/pipeline/steps/release.yml") == version
    assert find(r'runtime += "python(.*)"', "infra/modules/function/main.tf") == version
