"""The real AWS provider plans every root against moto, and applies as much of prod as moto implements."""

import re
from pathlib import Path

import boto3
import pytest

from workspace import Workspace

# Data sources that moto does not implement, by module, with the values that replace them.
LOOKUPS = {
    "preflight": {"aws_servicequotas_service_quota": "4000"},
}
# Modules that moto cannot create, and their outputs.
NOT_CREATED = {
    "edge": {"host": '"edge.example"', "distribution_id": '"E1"'},
    "kafka": {"arn": '"arn:aws:kafka:eu-central-1:123456789012:cluster/usher/1"', "brokers": '"b"', "log_group": '"l"'},
    "redis": {"host": '"redis.example"', "user_arns": '["arn:aws:elasticache:::user:1"]', "log_group": '"l"'},
}
# moto runs functions only in Docker.
WITHOUT_INVOCATIONS = """
resource "aws_lambda_invocation" "first" { for_each = {} }
resource "aws_secretsmanager_secret_rotation" "this" { for_each = {} }
"""
# moto does not support EFS backup policies.
WITHOUT_EFS_BACKUPS = 'resource "aws_efs_backup_policy" "this" { count = 0 }'


def remove_lookups(module: Path, values: dict[str, str]) -> None:
    text = (module / "main.tf").read_text()
    for kind, value in values.items():
        text = re.sub(rf'^data "{kind}" .*?^}}', "", text, flags=re.DOTALL | re.MULTILINE)
        text = re.sub(rf"data\.{kind}\.\w+\.\w+", value, text)
    (module / "main.tf").write_text(text)


@pytest.fixture
def workspace(aws: str) -> Workspace:
    """The manual's prerequisites, and roots with local state and the variables of their mocked tests."""
    for region in ("eu-central-1", "eu-west-1"):
        boto3.client("ecr", region_name=region).create_repository(repositoryName="usher")
    boto3.client("route53").create_hosted_zone(Name="example.com", CallerReference="test")
    workspace = Workspace(aws)
    for module, values in LOOKUPS.items():
        remove_lookups(workspace.path / "modules" / module, values)
    # Datadog has no local stand-in.
    workspace.remove_datadog()
    for root in ("account", "dev", "prod", "dr"):
        folder = workspace.path / root
        # The default of 25 attempts takes an hour for an action that moto lacks.
        (folder / "local_override.tf").write_text(
            'terraform {\nbackend "local" {}\n}\nprovider "aws" { max_retries = 5 }'
        )
        tests = (folder / f"tests/{root}.tftest.hcl").read_text()
        variables = re.findall(r"^variables {\n(.*?)^}", tests, re.DOTALL | re.MULTILINE)[0]
        (folder / "terraform.tfvars").write_text(variables)
        workspace.run(root, "init")
    # Expect few visitors: for a large opening, Terraform looks up a service quota, which moto does not support.
    (workspace.path / "prod/small.auto.tfvars").write_text("expected_visitors = { default = 20000 }")
    return workspace


def test_terraform_plan_succeeds_for_every_root_module_in_an_empty_account(workspace: Workspace) -> None:
    for root, *options in (
        ["account"],
        ["dev"],
        ["prod"],
        ["dr"],
        ["dr", "-var=awake=true"],
        ["dr", "-var=drill=true"],
    ):
        print(root, *options, *re.findall(r"Plan: \d+ to add", workspace.run(root, "plan", *options)))


def test_the_first_apply_of_prod_succeeds_and_destroy_is_refused(workspace: Workspace) -> None:
    for module, outputs in NOT_CREATED.items():
        folder = workspace.path / "modules" / module
        for file in set(folder.glob("*.tf")) - {folder / "variables.tf"}:
            file.unlink()
        (folder / "outputs.tf").write_text(
            "".join(f'output "{key}" {{ value = {it} }}\n' for key, it in outputs.items())
        )
    (workspace.path / "modules/secrets/moto_override.tf").write_text(WITHOUT_INVOCATIONS)
    # `analyst_replica` is off, because moto cannot describe a read replica.
    (workspace.path / "prod/alone.auto.tfvars").write_text(
        "followed_by = null\ndatadog = null\nanalyst_replica = false"
    )
    (workspace.path / "modules/log-copy/moto_override.tf").write_text(WITHOUT_EFS_BACKUPS)
    workspace.run("prod", "init")
    print(*re.findall(r"Resources: \d+ added", workspace.run("prod", "apply", "-auto-approve")))
    targets = boto3.client("application-autoscaling").describe_scalable_targets(ServiceNamespace="ecs")
    assert len(targets["ScalableTargets"]) == 2

    assert "Instance cannot be destroyed" in workspace.terraform("prod", "destroy", "-auto-approve").stderr
    assert len(boto3.client("ecs").list_services(cluster="usher-prod")["serviceArns"]) == 5, "no service may be deleted"

    # Create the parameter that infra/failover writes when it stops the primary.
    boto3.client("ssm").put_parameter(Name="/usher-prod/superseded/by", Value="usher-dr", Type="String")
    assert "was stopped by a failover" in workspace.terraform("prod", "apply", "-auto-approve").stderr
    # These commands follow "Teardown" in docs/operate/aws/README.md and "Failback" in docs/operate/aws/failover.md.
    workspace.run("prod", "state", "rm", "module.usher.module.guard", "module.usher.module.backup_guard")
    workspace.run("prod", "plan", "-destroy", "-var=deletion_protection=false")
