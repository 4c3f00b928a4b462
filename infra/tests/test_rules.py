"""Rules that hold of everything that is made, in every environment."""

import json
import re
from collections import Counter

import pytest

from applied import as_list, root

ENVIRONMENTS = ["dev", "prod", "dr"]
# CloudFront's addresses, as infra/mocks has them.
EDGE = "pl-0123456789abcdef0"

# Actions that know no resources: AWS refuses them with a name. What each is for stands beside it in its policy.
WITHOUT_RESOURCES = {
    "ecr:GetAuthorizationToken",
    "ec2:CreateNetworkInterface",
    "ec2:DescribeNetworkInterfaces",
    "ec2:DeleteNetworkInterface",
    "application-autoscaling:DescribeScalableTargets",
    "application-autoscaling:RegisterScalableTarget",
    "ecs:RegisterTaskDefinition",
    "ecs:DescribeTaskDefinition",
    "cloudwatch:GetMetricData",
    "cloudwatch:GetMetricStatistics",
    "cloudwatch:ListMetrics",
    "tag:GetResources",
    "ec2:DescribeVpcs",
    "ec2:DescribeSubnets",
    "ec2:DescribeSecurityGroups",
    "ec2:DescribeDhcpOptions",
    "logs:DescribeLogGroups",
    "cloudtrail:LookupEvents",
    "secretsmanager:ListSecrets",
}
# CloudShell does these for whoever opens one, and nobody else may.
OF_SHELLS = {
    "ec2:CreateNetworkInterface",
    "ec2:CreateNetworkInterfacePermission",
    "ec2:CreateTags",
    "ec2:DeleteNetworkInterface",
}
LOOKS = re.compile(r"^[a-z0-9-]+:(Describe|Get|List)\*$")


@pytest.mark.parametrize("name", ENVIRONMENTS)
def test_only_the_edge_lets_strangers_in(name: str) -> None:
    made = root(name)
    for rule in made.all("aws_vpc_security_group_ingress_rule"):
        # What is not set is made up, and then no network.
        assert "/" not in f"{rule.values['cidr_ipv4']}{rule.values['cidr_ipv6']}", rule.address
        if rule.values["prefix_list_id"] == EDGE:
            assert "edge to load-balancer" in rule.address
    assert all(it.values["internal"] for it in made.all("aws_lb"))
    assert not any(it.values["publicly_accessible"] for it in made.all("aws_db_instance"))
    for it in made.all("aws_ecs_service"):
        assert not it.values["network_configuration"][0]["assign_public_ip"], it.address
    for it in made.all("aws_msk_cluster"):
        [info] = it.values["broker_node_group_info"]
        assert info["connectivity_info"][0]["public_access"][0]["type"] == "DISABLED"


def test_aws_takes_the_descriptions_of_firewalls() -> None:
    for it in root("prod").all("aws_vpc_security_group_ingress_rule", "aws_vpc_security_group_egress_rule"):
        assert re.fullmatch(r"[\w .:/()#,@\[\]+=;{}!$*-]{1,255}", it.values["description"]), it.values["description"]


@pytest.mark.parametrize("name", ENVIRONMENTS)
def test_all_that_is_stored_is_encrypted_by_our_key(name: str) -> None:
    made = root(name)
    keys = {it.values["arn"] for it in made.all("aws_kms_key")}
    assert all(it.values["storage_encrypted"] and it.values["kms_key_id"] in keys for it in made.all("aws_db_instance"))
    for it in made.all("aws_elasticache_replication_group"):
        assert str(it.values["at_rest_encryption_enabled"]) in ("true", "True") and it.values["kms_key_id"] in keys
    for it in made.all("aws_msk_cluster"):
        assert it.values["encryption_info"][0]["encryption_at_rest_kms_key_arn"] in keys
    assert all(it.values["kms_key_id"] in keys for it in made.all("aws_secretsmanager_secret"))
    for it in made.all("aws_cloudwatch_log_group"):
        # The firewall's log is in another region, which our key is not in.
        assert it.values["kms_key_id"] in keys or it.values["name"].startswith("aws-waf-logs-"), it.address


@pytest.mark.parametrize("name", ENVIRONMENTS)
def test_servers_take_no_connection_without_tls(name: str) -> None:
    made = root(name)
    for it in made.all("aws_msk_cluster"):
        assert it.values["encryption_info"][0]["encryption_in_transit"] == [
            {"client_broker": "TLS", "in_cluster": True}
        ]
        assert it.values["client_authentication"][0]["unauthenticated"] is False
    for it in made.all("aws_elasticache_replication_group"):
        assert it.values["transit_encryption_enabled"] and it.values["transit_encryption_mode"] == "required"
    [parameters] = [it.values["parameter"] for it in made.all("aws_db_parameter_group")]
    assert {"name": "rds.force_ssl", "value": "1"}.items() <= parameters[0].items()
    assert all(it.values["protocol"] == "HTTPS" for it in made.all("aws_lb_listener"))
    for it in made.all("aws_cloudfront_distribution"):
        behaviours = it.values["default_cache_behavior"] + it.values["ordered_cache_behavior"]
        assert {one["viewer_protocol_policy"] for one in behaviours} <= {"https-only", "redirect-to-https"}
    for it in made.all("aws_cloudfront_vpc_origin"):
        assert it.values["vpc_origin_endpoint_config"][0]["origin_protocol_policy"] == "https-only"


@pytest.mark.parametrize("name", [*ENVIRONMENTS, "account"])
def test_nobody_may_do_everything_or_something_with_everything(name: str) -> None:
    for who, statement in root(name).policies():
        actions = as_list(statement["Action"])
        assert not any(action == "*" or action.endswith(":*") for action in actions), who
        if "*" in as_list(statement["Resource"]):
            known = WITHOUT_RESOURCES | (OF_SHELLS if "aws:CalledVia" in json.dumps(statement) else set())
            unnamed = [it for it in actions if it not in known and not LOOKS.match(it) and "cloudshell:" not in it]
            assert not unnamed, f"{who}: {unnamed} of everything"


@pytest.mark.parametrize("name", ENVIRONMENTS)
def test_each_secret_is_read_by_one_role(name: str) -> None:
    made = root(name)
    readers: Counter[str] = Counter()
    for who, statement in made.policies():
        if "secretsmanager:GetSecretValue" in as_list(statement["Action"]) and "rotation" not in who:
            readers.update(as_list(statement["Resource"]))
    secrets = [it.values["arn"] for it in made.all("aws_secretsmanager_secret")]
    assert len(set(secrets)) == len(secrets)
    assert {secret: readers[secret] for secret in secrets} == dict.fromkeys(secrets, 1)
    assert set(readers.values()) == {1}


def test_the_log_survives_a_lost_zone() -> None:
    for name in ENVIRONMENTS:
        [broker] = root(name).all("aws_msk_configuration")
        properties = dict(line.split("=") for line in broker.values["server_properties"].splitlines())
        assert properties["min.insync.replicas"] == "2" and properties["default.replication.factor"] == "3"
        assert properties["unclean.leader.election.enable"] == "false"
        [cluster] = root(name).all("aws_msk_cluster")
        assert cluster.values["number_of_broker_nodes"] == 3


def test_prod_refuses_to_be_deleted_and_dev_does_not() -> None:
    for name, protected in {"prod": True, "dev": False}.items():
        assert [it.values["deletion_protection"] for it in root(name).all("aws_db_instance")] == [protected]
        assert [it.values["enable_deletion_protection"] for it in root(name).all("aws_lb")] == [protected]
        windows = {it.values["recovery_window_in_days"] for it in root(name).all("aws_secretsmanager_secret")}
        assert windows == {30 if protected else 0}


def test_the_keys_of_draws_and_receipts_outlive_their_region() -> None:
    copied = {it.values["name"] for it in root("prod").all("aws_secretsmanager_secret") if it.values["replica"]}
    assert copied == {"usher-prod/command/draw", "usher-prod/command/receipt"}


def test_only_dev_sleeps() -> None:
    asleep = {name for name in ENVIRONMENTS if any(".module.sleep" in f".{it.address}" for it in root(name).resources)}
    assert asleep == {"dev"}


def test_a_service_starts_new_instances_before_it_ends_old_ones() -> None:
    for it in root("prod").all("aws_ecs_service"):
        assert it.values["deployment_minimum_healthy_percent"] == 100
        assert it.values["deployment_circuit_breaker"] == [{"enable": True, "rollback": True}]


def test_a_container_writes_nowhere_but_in_its_data() -> None:
    for role, container in root("prod").containers():
        assert container["readonlyRootFilesystem"] and container["user"] == "65532:65532", role
        assert [mount["containerPath"] for mount in container["mountPoints"]] == ["/data"]


def test_a_monitor_asks_for_a_metric_that_the_agent_collects() -> None:
    made = root("prod")
    collected = set()
    for _, container in made.containers():
        for checks in container["dockerLabels"].values():
            [instance] = json.loads(checks)["openmetrics"]["instances"]
            collected |= set(instance["metrics"][0].values())
    queries = [it.values["query"] for it in made.all("datadog_monitor")]
    queries += [it.values["dashboard"] for it in made.all("datadog_dashboard_json")]
    asked = {name for query in queries for name in re.findall(r"\busher\.([a-z_]+)", query)}
    assert asked and asked <= collected
