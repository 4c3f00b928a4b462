"""Each of these mistakes in the configuration makes a test of infra/check fail."""

import re
import shutil
import subprocess
from pathlib import Path

import pytest

from workspace import INFRA

# Maps part of the name of a test that must fail to (file in modules/, original text, replacement). Independent mistakes
# are grouped into one run, because every run of Terraform is slow.
MISTAKES = {
    "plan": {
        "never_evicts": ("redis/main.tf", "noeviction", "allkeys-lru"),
        "require_tls": ("redis/main.tf", "transit_encryption_enabled = true", "transit_encryption_enabled = false"),
        "kafka_permissions": (
            "services/access.tf",
            "write_topic, Resource = module.kafka.log",
            "read_topic, Resource = module.kafka.log",
        ),
        "cloudfront_caches": ("edge/main.tf", '["Authorization"]', '["Accept"]'),
        "with_its_methods": ("edge/main.tf", ', "PUT", "POST", "PATCH", "DELETE"]', "]"),
        "documented_connections": ("firewall/flows.json", '"query", "to": "redis"', '"watch", "to": "redis"'),
        "starts_nothing": ("services/main.tf", "var.start ?", "true ?"),
        "are_guarded": ("region/main.tf", "[module.kafka.arn, ", "["),
        "rotated_monthly": ("secrets/main.tf", 'if it.kind != "webhooks"', 'if it.kind == "redis"'),
        "after_approval": ("pipeline/main.tf", '{ name = "approval", project = null, environment = {} },', ""),
        "with_their_dimensions": ("alarms/main.tf", "ClusterName =", "Cluster ="),
        "published_metrics_and_tags": ("datadog/monitors.tf", "service.cpuutilization", "service.cpu_utilization"),
        "names_in_the_settings": ("services/access.tf", ', "kafka-cluster:AlterTransactionalId"', ""),
        "actions_of_its_duty": ("people/main.tf", "local.restart.prod", "local.release.prod"),
    },
    # Wrong routing fails every test that needs the running roles, and would hide another mistake in the same run.
    "routing": {"queues_books": ("load-balancer/main.tf", 'role["query"].arn', 'role["command"].arn')},
    "forwarding": {"rate_limit": ("load-balancer/main.tf", '"preserve"', '"append"')},
}


@pytest.mark.parametrize("group", MISTAKES)
def test_seeded_configuration_mistakes_fail_the_expected_tests(group: str, tmp_path: Path) -> None:
    shutil.copytree(INFRA, tmp_path / "infra", ignore=shutil.ignore_patterns(".*", "__pycache__"))
    for name in ("compose", "docs"):
        (tmp_path / name).symlink_to(INFRA.parent / name)
    for file, right, wrong in MISTAKES[group].values():
        path = tmp_path / "infra/modules" / file
        assert right in path.read_text()
        path.write_text(path.read_text().replace(right, wrong))
    command = ["pytest", "-vv", "--tb=no", "-k", " or ".join(MISTAKES[group])]
    report = subprocess.run(command, cwd=tmp_path / "infra", capture_output=True, text=True, check=False).stdout
    for test in MISTAKES[group]:
        # The test must fail on an assertion, or its set-up on a response, not because Terraform or another tool broke.
        failed = rf"FAILED \S*{test}.*? - (AssertionError|assert)"
        refused = rf"ERROR \S*{test}.*? - AssertionError: Response\("
        failure = re.search(rf"^({failed}|{refused}).*", report, re.MULTILINE)
        assert failure, report
        print(failure[0][:250])
