"""Security and availability rules for the resources that Terraform creates in each environment."""

import json
import re
from collections import Counter
from typing import Any

import pytest

from applied import as_list, root

ENVIRONMENTS = ["dev", "prod", "dr"]
# The id of CloudFront's prefix list in infra/mocks.
EDGE = "pl-0123456789abcdef0"

# Actions without resource-level permissions, which AWS accepts only with `*`. Each policy explains its own use.
WITHOUT_RESOURCES = {
    "ecr:GetAuthorizationToken",
    "ec2:CreateNetworkInterface",
    "ec2:DescribeNetworkInterfaces",
    "ec2:DeleteNetworkInterface",
    "application-autoscaling:DescribeScalableTargets",
    "cloudwatch:DeleteAlarms",
    "cloudwatch:DescribeAlarms",
    "cloudwatch:PutMetricAlarm",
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
# Actions that CloudShell performs on a user's behalf. They are allowed only with an `aws:CalledVia` condition.
CLOUDSHELL_ACTIONS = {
    "ec2:CreateNetworkInterface",
    "ec2:CreateNetworkInterfacePermission",
    "ec2:CreateTags",
    "ec2:DeleteNetworkInterface",
}
READ_ONLY_WILDCARD = re.compile(r"^[a-z0-9-]+:(Describe|Get|List)\*$")


@pytest.mark.parametrize("name", ENVIRONMENTS)
def test_only_cloudfront_is_reachable_from_the_internet(name: str) -> None:
    tf_state = root(name)
    for rule in tf_state.all("aws_vpc_security_group_ingress_rule"):
        # The mock provider fills unset attributes with random strings, which never look like a CIDR block.
        if "module.followed" in rule.address:
            assert [rule.values[key] for key in ("cidr_ipv4", "from_port", "to_port")] == ["10.42.0.0/16", 9098, 9098]
        else:
            assert "/" not in f"{rule.values['cidr_ipv4']}{rule.values['cidr_ipv6']}", rule.address
        if rule.values["prefix_list_id"] == EDGE:
            assert "edge to load-balancer" in rule.address
    assert all(it.values["internal"] for it in tf_state.all("aws_lb"))
    assert not any(it.values["publicly_accessible"] for it in tf_state.all("aws_db_instance"))
    for it in tf_state.all("aws_ecs_service"):
        assert not it.values["network_configuration"][0]["assign_public_ip"], it.address
    for it in tf_state.all("aws_msk_cluster"):
        [info] = it.values["broker_node_group_info"]
        assert info["connectivity_info"][0]["public_access"][0]["type"] == "DISABLED"


def test_security_group_rule_descriptions_use_only_characters_that_aws_allows() -> None:
    for it in root("prod").all("aws_vpc_security_group_ingress_rule", "aws_vpc_security_group_egress_rule"):
        assert re.fullmatch(r"[\w .:/()#,@\[\]+=;{}!$*-]{1,255}", it.values["description"]), it.values["description"]


@pytest.mark.parametrize("name", ENVIRONMENTS)
def test_all_data_at_rest_is_encrypted_with_our_kms_key(name: str) -> None:
    tf_state = root(name)
    keys = {it.values["arn"] for it in tf_state.all("aws_kms_key")}
    database = tf_state.one("aws_db_instance")
    # A restored database has the key of its backups.
    source = tf_state.one("aws_db_instance_automated_backups_replication") if name == "dr" else database
    assert database["storage_encrypted"] and source["kms_key_id"] in keys
    for it in tf_state.all("aws_elasticache_replication_group"):
        assert str(it.values["at_rest_encryption_enabled"]) in ("true", "True") and it.values["kms_key_id"] in keys
    for it in tf_state.all("aws_msk_cluster"):
        assert it.values["encryption_info"][0]["encryption_at_rest_kms_key_arn"] in keys
    assert all(it.values["kms_key_id"] in keys for it in tf_state.all("aws_secretsmanager_secret"))
    for it in tf_state.all("aws_cloudwatch_log_group"):
        # The WAF log is exempt, because it is in another region than our KMS key.
        assert it.values["kms_key_id"] in keys or it.values["name"].startswith("aws-waf-logs-"), it.address


@pytest.mark.parametrize("name", ENVIRONMENTS)
def test_data_stores_load_balancer_and_cloudfront_require_tls(name: str) -> None:
    tf_state = root(name)
    for it in tf_state.all("aws_msk_cluster"):
        assert it.values["encryption_info"][0]["encryption_in_transit"] == [
            {"client_broker": "TLS", "in_cluster": True}
        ]
        assert it.values["client_authentication"][0]["unauthenticated"] is False
    for it in tf_state.all("aws_elasticache_replication_group"):
        assert it.values["transit_encryption_enabled"] and it.values["transit_encryption_mode"] == "required"
    [parameters] = [it.values["parameter"] for it in tf_state.all("aws_db_parameter_group")]
    assert {it["name"]: it["value"] for it in parameters}["rds.force_ssl"] == "1"
    assert all(it.values["protocol"] == "HTTPS" for it in tf_state.all("aws_lb_listener"))
    for it in tf_state.all("aws_cloudfront_distribution"):
        behaviours = it.values["default_cache_behavior"] + it.values["ordered_cache_behavior"]
        assert {one["viewer_protocol_policy"] for one in behaviours} <= {"https-only", "redirect-to-https"}
    for it in tf_state.all("aws_cloudfront_vpc_origin"):
        assert it.values["vpc_origin_endpoint_config"][0]["origin_protocol_policy"] == "https-only"


@pytest.mark.parametrize("name", [*ENVIRONMENTS, "account"])
def test_iam_policies_have_no_wildcard_actions_or_avoidable_wildcard_resources(name: str) -> None:
    for address, statement in root(name).policies():
        actions = as_list(statement["Action"])
        assert not any(action == "*" or action.endswith(":*") for action in actions), address
        if "*" in as_list(statement["Resource"]):
            exempt = WITHOUT_RESOURCES | (CLOUDSHELL_ACTIONS if "aws:CalledVia" in json.dumps(statement) else set())
            unscoped = [
                it
                for it in actions
                if it not in exempt and not READ_ONLY_WILDCARD.match(it) and "cloudshell:" not in it
            ]
            assert not unscoped, f"{address}: {unscoped} of everything"


@pytest.mark.parametrize("name", ENVIRONMENTS)
def test_each_secret_is_read_by_one_role(name: str) -> None:
    tf_state = root(name)
    readers: Counter[str] = Counter()
    for address, statement in tf_state.policies():
        if "secretsmanager:GetSecretValue" in as_list(statement["Action"]) and "rotation" not in address:
            readers.update(as_list(statement["Resource"]))
    secrets = [it.values["arn"] for it in tf_state.all("aws_secretsmanager_secret")]
    assert len(set(secrets)) == len(secrets)
    assert {secret: readers[secret] for secret in secrets} == dict.fromkeys(secrets, 1)


def test_kafka_replication_survives_the_loss_of_an_availability_zone() -> None:
    for name in ENVIRONMENTS:
        [broker] = root(name).all("aws_msk_configuration")
        properties = dict(line.split("=") for line in broker.values["server_properties"].splitlines())
        assert properties["min.insync.replicas"] == "2" and properties["default.replication.factor"] == "3"
        assert properties["unclean.leader.election.enable"] == "false"
        [cluster] = root(name).all("aws_msk_cluster")
        assert cluster.values["number_of_broker_nodes"] == 3


def test_deletion_protection_is_on_in_prod_and_off_in_dev() -> None:
    for name, protected in {"prod": True, "dev": False}.items():
        assert [it.values["deletion_protection"] for it in root(name).all("aws_db_instance")] == [protected]
        assert [it.values["enable_deletion_protection"] for it in root(name).all("aws_lb")] == [protected]
        windows = {it.values["recovery_window_in_days"] for it in root(name).all("aws_secretsmanager_secret")}
        assert windows == {30 if protected else 0}


def test_only_dev_has_a_nightly_shutdown() -> None:
    asleep = {name for name in ENVIRONMENTS if any(".module.sleep" in f".{it.address}" for it in root(name).resources)}
    assert asleep == {"dev"}


def test_a_service_starts_new_instances_before_it_ends_old_ones() -> None:
    for it in root("prod").all("aws_ecs_service"):
        assert it.values["deployment_minimum_healthy_percent"] == 100
        assert it.values["deployment_circuit_breaker"] == [{"enable": True, "rollback": True}]


def test_containers_run_unprivileged_and_can_write_only_to_the_data_volume() -> None:
    for role, container in root("prod").containers():
        assert container["readonlyRootFilesystem"] and container["user"] == "65532:65532", role
        assert [mount["containerPath"] for mount in container["mountPoints"]] == ["/data"]


def settings(container: dict[str, Any]) -> dict[str, str]:
    return {it["name"]: it["value"] for it in container["environment"]}


def test_security_groups_let_each_role_reach_its_servers() -> None:
    tf_state = root("prod")
    groups = {
        it.values["name"].removeprefix("usher-prod-"): it.values["id"] for it in tf_state.all("aws_security_group")
    }
    ingress, egress = (
        {
            tuple(it.values[key] for key in ("security_group_id", "referenced_security_group_id", "from_port"))
            for it in tf_state.all(f"aws_vpc_security_group_{direction}_rule")
        }
        for direction in ("ingress", "egress")
    )
    servers = {"KAFKA__BROKERS": ("kafka", 9098), "REDIS__URL": ("redis", 6379), "POSTGRES__URL": ("postgres", 5432)}
    needed = [
        (role, *server)
        for role, container in tf_state.containers()
        for setting, server in servers.items()
        if f"USHER_{setting}" in settings(container)
    ]
    listens = {
        role: settings(it).get("USHER_HTTP__LISTEN", "").rpartition(":")[2] for role, it in tf_state.containers()
    }
    for client, role in (("load-balancer", "command"), ("load-balancer", "query"), ("command", "command")):
        needed.append((client, role, int(listens[role])))
    for client, server, port in needed:
        assert (groups[client], groups[server], port) in egress, f"{client} to {server}"
        assert (groups[server], groups[client], port) in ingress, f"{client} to {server}"


@pytest.mark.parametrize(
    ("role", "resource", "actions"),
    [
        ("command", "usher-log", ["ReadData", "WriteData", "DescribeTopic", "DescribeTopicDynamicConfiguration"]),
        ("command", ":cluster/", ["Connect", "WriteDataIdempotently"]),
        ("command", "usher-owners", ["DescribeGroup", "AlterGroup"]),
        ("projector", "usher-log", ["ReadData", "DescribeTopic"]),
        ("projector", "usher-dead-letters", ["ReadData", "WriteData"]),
        ("projector", "usher-owners-projectors-", ["DescribeGroup", "AlterGroup"]),
        ("watch", "usher-log", ["ReadData", "DescribeTopic"]),
        ("migrate", "usher-log", ["CreateTopic", "ReadData"]),
    ],
)
def test_a_role_has_the_kafka_permissions_that_it_needs(role: str, resource: str, actions: list[str]) -> None:
    allowed = {
        action
        for address, statement in root("prod").policies()
        if address.endswith(f'task["{role}"]') and resource in json.dumps(statement["Resource"])
        for action in statement["Action"]
    }
    assert {f"kafka-cluster:{action}" for action in actions} <= allowed


def test_scaling_lambdas_have_the_iam_permissions_that_autoscaling_requires() -> None:
    needed = {"application-autoscaling:RegisterScalableTarget", "ecs:DescribeServices", "ecs:UpdateService"}
    needed |= {"cloudwatch:DeleteAlarms", "cloudwatch:DescribeAlarms", "cloudwatch:PutMetricAlarm"}
    for function in ("module.ahead", "module.sleep"):
        assert needed <= {
            action for address, it in root("dev").policies() if function in address for action in it["Action"]
        }


def test_redis_never_evicts_keys() -> None:
    parameters = root("prod").one("aws_elasticache_parameter_group")["parameter"]
    assert {"name": "maxmemory-policy", "value": "noeviction"} in parameters


def test_kafka_uses_kraft_mode_except_on_t3_small_brokers() -> None:
    for name in ENVIRONMENTS:
        cluster = root(name).one("aws_msk_cluster")
        is_small = cluster["broker_node_group_info"][0]["instance_type"] == "kafka.t3.small"
        assert cluster["kafka_version"].endswith(".kraft") != is_small


def test_cloudfront_caches_only_what_usher_allows_and_separately_per_credential() -> None:
    policy = root("prod").one("aws_cloudfront_cache_policy")
    assert (policy["min_ttl"], policy["default_ttl"]) == (0, 0)
    [key] = policy["parameters_in_cache_key_and_forwarded_to_origin"]
    assert key["query_strings_config"][0]["query_string_behavior"] == "all"
    assert "Authorization" in [name for headers in key["headers_config"][0]["headers"] for name in headers["items"]]
    distribution = root("prod").one("aws_cloudfront_distribution")
    assert distribution["default_cache_behavior"][0]["cache_policy_id"] == policy["id"]
    assert distribution["price_class"] == "PriceClass_All"


def test_peered_gitlab_network_has_routes_both_ways_and_the_pipeline_uses_them() -> None:
    tf_state = root("account", "applies_with_a_peered_gitlab")
    assert {it.values["destination_cidr_block"] for it in tf_state.all("aws_route")} == {
        "10.39.0.0/24",
        "172.16.0.0/16",
    }
    assert {it.values["destination_cidr_block"] for it in tf_state.all("aws_ec2_client_vpn_route")} == {"172.16.0.0/16"}
    assert tf_state.one("aws_ec2_client_vpn_endpoint")["dns_servers"] == ["10.39.0.2"]
    [network] = tf_state.one("aws_codeconnections_host")["vpc_configuration"]
    assert network["vpc_id"] == tf_state.one("aws_route53_zone_association")["vpc_id"]
