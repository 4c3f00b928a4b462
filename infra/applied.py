"""The resources that Terraform would create, read from `terraform test` runs with a mocked AWS provider."""

import json
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import dataclass
from functools import cache
from itertools import takewhile
from typing import Any

from workspace import shared_workspace

ENVIRONMENTS = ("dev", "prod", "dr")
_POOL = ThreadPoolExecutor(max_workers=2)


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

    def by(self, key: str, *types: str) -> dict[str, dict[str, Any]]:
        """The attributes of each resource of these types, indexed by its attribute `key`, which must be unique."""
        found = {it.values[key]: it.values for it in self.all(*types)}
        if len(found) != len(self.all(*types)):
            raise LookupError(f"{key} is not unique")
        return found

    def within(self, module: str) -> Root:
        """The resources whose address contains `module`."""
        return Root(tuple(it for it in self.resources if module in it.address), {})

    def database(self) -> dict[str, Any]:
        """The attributes of the primary database instance, not of its read replica."""
        return self.within("aws_db_instance.this").one("aws_db_instance")

    def containers(self) -> Iterator[tuple[str, dict[str, Any]]]:
        """Yields each role's name and the definition of its usher container."""
        for it in self.all("aws_ecs_task_definition"):
            role = it.values["family"].rsplit("-", 1)[1]
            yield role, next(one for one in json.loads(it.values["container_definitions"]) if one["name"] == "usher")

    def settings(self) -> Iterator[tuple[str, dict[str, str]]]:
        """Yields each role's name and its environment variables."""
        for role, container in self.containers():
            yield role, {it["name"]: it["value"] for it in container["environment"]}

    def function_settings(self, name: str) -> dict[str, str]:
        """The environment variables of the Lambda function whose module has this name."""
        return dict(self.within(f"module.{name}.aws_").one("aws_lambda_function")["environment"][0]["variables"])


def as_list(value: Any) -> list[Any]:
    """Normalises an IAM policy field, which may be a single value or a list."""
    return value if isinstance(value, list) else [value]


def prefetch(*folders: str) -> None:
    """Starts these folders' tests in the background."""
    for folder in folders:
        _started(folder)


def terraform_test(folder: str) -> dict[str, Root]:
    """Returns the state after each `run` block of a folder's Terraform test, cached. Raises if a block fails."""
    return _started(folder).result()


@cache
def _started(folder: str) -> Future[dict[str, Root]]:
    # Run `init` outside the thread pool, because Terraform's plugin cache is not safe for concurrent use.
    shared_workspace().run(folder, "init", "-backend=false")
    return _POOL.submit(_run_tests, folder)


def _run_tests(folder: str) -> dict[str, Root]:
    # Require exactly one test file, because Terraform is killed when the first file reaches its teardown.
    [_] = (shared_workspace().path / folder).glob("tests/*.tftest.hcl")
    with shared_workspace().start(folder, "test", "-json", "-verbose") as terraform:
        lines = (json.loads(line) for line in terraform.stdout or [] if line.startswith("{"))
        # Stop before the teardown: it would take a third of the test's time, and modules/guard would make it fail.
        messages = list(takewhile(lambda it: it.get("test_file", {}).get("progress") != "teardown", lines))
        terraform.kill()
    results = [it["test_run"]["status"] for it in messages if it.get("test_run", {}).get("progress") == "complete"]
    if set(results) != {"pass"}:
        errors = [json.dumps(it.get("diagnostic", it["@message"])) for it in messages if it["@level"] == "error"]
        raise RuntimeError("\n".join(errors) or f"`terraform test` ran nothing in {folder}")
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
