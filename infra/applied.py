"""The resources that Terraform would create, read from `terraform test` runs with a mocked AWS provider."""

import json
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache
from typing import Any

from workspace import shared_workspace


@dataclass(frozen=True)
class Resource:
    """A resource in the Terraform state, with its attribute values."""

    address: str
    type: str
    values: dict[str, Any]


@dataclass(frozen=True)
class Root:
    """The resources and outputs of a root module after a mocked apply."""

    resources: tuple[Resource, ...]
    outputs: dict[str, Any]

    def all(self, *types: str) -> list[Resource]:
        """Returns the resources of these types. Raises if there are none, so that no test passes vacuously."""
        found = [it for it in self.resources if it.type in types]
        if not found:
            raise LookupError(f"there is no {' or '.join(types)}")
        return found

    def one(self, kind: str) -> dict[str, Any]:
        """The values of the only resource of this type."""
        [found] = self.all(kind)
        return found.values

    def policies(self) -> Iterator[tuple[str, dict[str, Any]]]:
        """Yields each Allow statement of the IAM role and group policies, with the policy's resource address."""
        for it in self.resources:
            if it.type not in ("aws_iam_role_policy", "aws_iam_group_policy"):
                continue
            for statement in json.loads(it.values["policy"])["Statement"]:
                if statement["Effect"] == "Allow":
                    yield it.address, statement

    def containers(self) -> Iterator[tuple[str, dict[str, Any]]]:
        """Yields each role's name and the definition of its usher container."""
        for it in self.all("aws_ecs_task_definition"):
            role = it.values["family"].rsplit("-", 1)[1]
            yield role, next(one for one in json.loads(it.values["container_definitions"]) if one["name"] == "usher")


def as_list(value: Any) -> list[Any]:
    """Normalises an IAM policy field, which may be a single value or a list."""
    return value if isinstance(value, list) else [value]


@cache
def terraform_test(folder: str) -> dict[str, Root]:
    """Runs a folder's tests, and returns the state after each run. Fails if a run does."""
    shared_workspace().run(folder, "init", "-backend=false")
    result = shared_workspace().terraform(folder, "test", "-json", "-verbose")
    messages = [json.loads(line) for line in result.stdout.splitlines() if line.startswith("{")]
    results = [it["test_run"]["status"] for it in messages if it.get("test_run", {}).get("progress") == "complete"]
    # Check each run's status instead of the exit code: modules/guard makes the final cleanup of prod and dr fail.
    if set(results) != {"pass"}:
        errors = [json.dumps(it.get("diagnostic", it["@message"])) for it in messages if it["@level"] == "error"]
        raise RuntimeError("\n".join(errors) or result.stderr)
    states = {it["@testrun"]: it["test_state"] for it in messages if "test_state" in it}
    return {
        run: Root(
            tuple(_resources(state["root_module"])),
            {key: it.get("value") for key, it in state.get("outputs", {}).items()},
        )
        for run, state in states.items()
    }


def root(name: str, run: str | None = None) -> Root:
    """Returns a root module's state after the named test run, by default the last one."""
    runs = terraform_test(name)
    return runs[run or list(runs)[-1]]


def _resources(module: dict[str, Any]) -> Iterator[Resource]:
    for it in module.get("resources", []):
        if it["mode"] == "managed":
            yield Resource(it["address"], it["type"], it["values"])
    for child in module.get("child_modules", []):
        yield from _resources(child)
