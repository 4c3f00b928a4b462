"""Every size is used or refused, and a plan warns if the sizes do not fit the expected visitors."""

import json
import math
import re
import runpy
import shutil
import subprocess
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

import pytest

from applied import root
from workspace import INFRA

PAGE = (INFRA.parent / "docs/operate/aws/scaling.md").read_text()
ROOT = """
variable "sizes" { default = {} }
variable "settings" { default = {} }
variable "expected_visitors" { default = { default = 2000000 } }
variable "cloudfront_request_quota" { default = 250000 }
variable "max_reserved_lcus" { default = 0 }
module "sizes" {
  source = "./production-sizes"
  sizes  = var.sizes
}
module "capacity" {
  source                   = "./capacity"
  database_class           = module.sizes.postgres.instance_class
  redis_node_type          = module.sizes.redis.node_type
  sizes                    = module.sizes.tasks
  most_instances           = module.sizes.most_instances
  expected_visitors        = var.expected_visitors
  settings                 = var.settings
  cloudfront_request_quota = var.cloudfront_request_quota
}
output "all" { value = merge(module.sizes, module.capacity) }
"""


@dataclass(frozen=True)
class Plan:
    """The two modules' outputs, and Terraform's messages."""

    outputs: Any
    warnings: str
    errors: str


Planner = Callable[[str], Plan]


@pytest.fixture(scope="module")
def plan(tmp_path_factory: pytest.TempPathFactory) -> Planner:
    """Evaluates the sizes for the text of a variables file. These modules need no provider, so that is quick."""
    folder = tmp_path_factory.mktemp("sizes")
    for module in ("production-sizes", "capacity"):
        shutil.copytree(INFRA / "modules" / module, folder / module)
    (folder / "main.tf").write_text(ROOT)
    subprocess.run(["terraform", "get"], cwd=folder, capture_output=True, check=True)

    def evaluate(variables: str) -> Plan:
        (folder / "terraform.tfvars").write_text(variables)
        command = ["terraform", "apply", "-auto-approve", "-json"]
        printed = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False).stdout
        lines = [json.loads(line) for line in printed.splitlines() if line.startswith("{")]
        found = [it["diagnostic"] for it in lines if "diagnostic" in it and "range" in it["diagnostic"]]
        warnings, errors = (
            " ".join(it["detail"] for it in found if it["severity"] == kind) for kind in ("warning", "error")
        )
        return Plan(lines[-1].get("outputs", {}).get("all", {}).get("value"), warnings, errors)

    return evaluate


def test_every_size_is_used_and_the_others_keep_their_defaults(plan: Planner) -> None:
    changes: dict[str, Any] = {
        "postgres": {"instance_class": "db.r7g.4xlarge", "storage_gb": 300},
        "kafka": {"instance_type": "kafka.m7g.xlarge", "storage_max_gb": 4000},
        "most_instances": {"command": 9, "query": 200},
        "tasks": {
            role: {"cpu": 2048, "memory": 5120, "count": 3} for role in ("command", "query", "projector", "watch")
        },
    }
    sizes = changes | {"redis_node_type": "cache.m7g.large"}
    sizes["tasks"] = changes["tasks"] | {"migrate": {"memory": 1024, "cpu": None}}
    outputs = plan(f"sizes = {json.dumps(sizes)}").outputs
    assert all(outputs[name].items() >= fields.items() for name, fields in changes.items())
    assert outputs["tasks"]["migrate"] == {"cpu": 256, "memory": 1024, "count": 0}
    assert outputs["redis"]["node_type"] == "cache.m7g.large"
    assert outputs["database"] == {"memory_gib": 128, "max_connections": 5000}


def test_a_changed_size_reaches_its_task_definition() -> None:
    assert root("prod").by("family", "aws_ecs_task_definition")["usher-prod-migrate"]["memory"] == "1024"


@pytest.mark.parametrize(
    ("sizes", "error"),
    [
        ('{ redis_node_typ = "cache.m7g.large" }', "has no field redis_node_typ. Its fields are"),
        ("{ tasks = { wacth = { cpu = 512 } } }", "has no field tasks.wacth.cpu."),
        ("{ tasks = { query = { memroy = 4096 } } }", "has no field tasks.query.memroy."),
        ('{ postgres = "db.m7g.large" }', "has no field postgres."),
        ("{ tasks = { watch = { memory = 8192 } } }", "Its memory can be 512, 1024, 2048."),
        ("{ tasks = { watch = { cpu = 3 } } }", "cpu can be 256, 512, 1024"),
        ("{ tasks = { projector = { count = 0 } } }", "at least 1"),
    ],
)
def test_a_size_that_cannot_be_used_is_refused_by_name(plan: Planner, sizes: str, error: str) -> None:
    assert error in plan(f"sizes = {sizes}").errors


def test_the_defaults_and_the_documented_sizes_for_ten_million_give_no_warning(plan: Planner) -> None:
    [documented] = re.findall(r"## Ten million visitors.*?```hcl\n(.*?)```", PAGE, re.DOTALL)
    assert "10000000" in documented
    for variables in ("", documented):
        result = plan(variables)
        assert result.outputs and not result.warnings and not result.errors
    tasks, most = result.outputs["tasks"], result.outputs["most_instances"]
    vcpus = 3 + 2 * sum(it["cpu"] * most.get(role, max(it["count"], 1)) for role, it in tasks.items()) / 1024
    assert re.search(rf"\| Fargate.* \| {math.ceil(vcpus)} \|", PAGE), "the quota table must fit these sizes"


def test_ten_million_visitors_on_the_default_sizes_warn_of_memory_redis_and_cloudfront(plan: Planner) -> None:
    warnings = plan("expected_visitors = { default = 20000, final = 10000000 }").warnings
    assert "raise tasks.watch.memory to at least 2912" in warnings and "redis_node_type" in warnings
    [rate] = re.findall(r"up to (\d+) requests a second, but CloudFront's quota is 250000", warnings)
    costs = runpy.run_path(str(INFRA / "costs"))
    arrivals = 1e7 / 600 * (costs["PAGE_REQUESTS"] + costs["VISIT_REQUESTS"])
    assert 1 <= int(rate) / (arrivals + sum(costs["waiting_rates"](10_000_000, 0.04).values())) < 1.2


@pytest.mark.parametrize(
    "variables",
    ["sizes = { most_instances = { query = 200 } }", 'settings = { USHER_POSTGRES__MAX_CONNECTIONS = "16" }'],
)
def test_more_connections_than_the_database_allows_give_a_warning(plan: Planner, variables: str) -> None:
    assert "Postgres connections, but db.t4g.large allows about 811" in plan(variables).warnings


def pools_in_the_source() -> Counter[str]:
    """Counts the calls that open a pool, by role. A server cannot tell which pool a connection belongs to."""
    parts = {"snapshots": "command", "webhooks": "projector"}
    one_off_commands = {"key_location", "lost_records", "migrate", "settings_check"}
    return Counter(
        parts.get(file.stem, file.stem)
        for file in (INFRA.parent / "src").rglob("*.rs")
        if file.stem not in one_off_commands
        for _ in re.finditer(r"connect::(postgres|subject_keys|key_store)\(", file.read_text())
    )


def test_the_capacity_module_counts_every_pool_that_a_role_opens() -> None:
    [line] = re.findall(r"pools_per_instance = (.*)", (INFRA / "modules/capacity/main.tf").read_text())
    assert {role: int(count) for role, count in re.findall(r"(\w+) = (\d+)", line)} == pools_in_the_source()


def test_query_gets_the_connections_that_the_other_roles_leave(plan: Planner) -> None:
    assert plan("").outputs["pool_sizes"] == {"command": 4, "projector": 16, "query": 5}


@pytest.mark.parametrize(("name", "memory_gib"), [("dev", 2), ("prod", 8), ("dr", 8)])
def test_the_pools_of_a_release_at_full_scale_fit_the_database(name: str, memory_gib: int) -> None:
    services = root(name).within("module.services")
    counts = {role: it["most"] for role, it in json.loads(root(name).function_settings("ahead")["LIMITS"]).items()}
    counts["projector"] = int(services.one("aws_ecs_cluster")["tags"]["projector-count"])
    settings = dict(services.settings())
    pools = pools_in_the_source()
    used = sum(2 * counts[it] * pools[it] * int(settings[it]["USHER_POSTGRES__MAX_CONNECTIONS"]) for it in pools)
    reserved = 40
    assert used + reserved <= 0.9 * memory_gib * 2**30 / 9531392
