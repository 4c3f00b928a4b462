"""Encryption at rest and in transit."""

import json

import pytest

from applied import ENVIRONMENTS, root

KEY_ATTRIBUTES = {
    "aws_cloudwatch_log_group": "kms_key_id",
    "aws_codebuild_project": "encryption_key",
    "aws_db_instance_automated_backups_replication": "kms_key_id",
    "aws_efs_file_system": "kms_key_id",
    "aws_elasticache_replication_group": "kms_key_id",
    "aws_lambda_function": "kms_key_arn",
    "aws_secretsmanager_secret": "kms_key_id",
    "aws_sns_topic": "kms_master_key_id",
}


@pytest.mark.parametrize("name", [*ENVIRONMENTS, "account"])
def test_data_at_rest_is_encrypted_with_our_key(name: str) -> None:
    tf_state = root(name, "applies_with_a_peered_gitlab" if name == "account" else None)
    keys = {it.values["arn"] for it in tf_state.all("aws_kms_key")}
    for it in tf_state.all(*KEY_ATTRIBUTES):
        # The firewall's log is in another region than our key.
        assert it.values[KEY_ATTRIBUTES[it.type]] in keys or "module.edge" in it.address, it.address
    if name != "account":
        # A restored database has the key of its backups.
        assert name == "dr" or tf_state.database()["kms_key_id"] in keys
        assert all(it.values["storage_encrypted"] for it in tf_state.all("aws_db_instance"))
        assert tf_state.one("aws_elasticache_replication_group")["at_rest_encryption_enabled"] == "true"
        assert tf_state.one("aws_msk_cluster")["encryption_info"][0]["encryption_at_rest_kms_key_arn"] in keys


def test_the_kms_key_rotates_has_a_deletion_window_and_is_usable_by_logs_and_alarms() -> None:
    key = root("prod").one("aws_kms_key")
    assert key["enable_key_rotation"] and key["deletion_window_in_days"] == 30 and key["is_enabled"] is not False
    account, *services = json.loads(key["policy"])["Statement"]
    assert account["Principal"] == {"AWS": "arn:aws:iam::123456789012:root"}
    assert [it["Principal"]["Service"].partition(".")[0] for it in services] == ["logs", "cloudwatch"]
    for statement in services:
        assert "123456789012" in json.dumps(statement.get("Condition")), "key use must be limited to this account"
        assert "kms:GenerateDataKey*" in statement["Action"] and "kms:*" not in statement["Action"]


@pytest.mark.parametrize("name", ENVIRONMENTS)
def test_servers_require_tls_and_authentication(name: str) -> None:
    tf_state = root(name)
    kafka, redis = tf_state.one("aws_msk_cluster"), tf_state.one("aws_elasticache_replication_group")
    assert kafka["encryption_info"][0]["encryption_in_transit"] == [{"client_broker": "TLS", "in_cluster": True}]
    [authentication] = kafka["client_authentication"]
    assert authentication["unauthenticated"] is False and authentication["sasl"][0]["iam"]
    assert redis["transit_encryption_enabled"] and redis["transit_encryption_mode"] == "required"
    assert redis["user_group_ids"] == [tf_state.one("aws_elasticache_user_group")["user_group_id"]]
    for user in tf_state.all("aws_elasticache_user"):
        assert user.values["authentication_mode"][0]["type"] != "no-password-required"
    parameters = tf_state.one("aws_db_parameter_group")
    assert {it["name"]: it["value"] for it in parameters["parameter"]}["rds.force_ssl"] == "1"
    assert tf_state.database()["parameter_group_name"] == parameters["name"]
    listener = tf_state.one("aws_lb_listener")
    assert listener["protocol"] == "HTTPS" and listener["ssl_policy"].startswith("ELBSecurityPolicy-TLS13-1-2")
    [origin] = tf_state.one("aws_cloudfront_vpc_origin")["vpc_origin_endpoint_config"]
    assert (origin["origin_protocol_policy"], origin["https_port"]) == ("https-only", listener["port"])
    assert origin["origin_ssl_protocols"][0]["items"] == ["TLSv1.2"]
    distribution = tf_state.one("aws_cloudfront_distribution")
    behaviours = distribution["default_cache_behavior"] + distribution["ordered_cache_behavior"]
    assert {it["viewer_protocol_policy"] for it in behaviours} <= {"https-only", "redirect-to-https"}
    assert distribution["viewer_certificate"][0]["minimum_protocol_version"] >= "TLSv1.2_2021"


@pytest.mark.parametrize("name", ENVIRONMENTS)
def test_clients_use_tls_and_verify_the_server(name: str) -> None:
    for role, settings in root(name).settings():
        if "USHER_KAFKA__BROKERS" in settings:
            assert (settings["USHER_KAFKA__SECURITY"], settings["USHER_KAFKA__MECHANISM"]) == ("tls", "AWS_MSK_IAM")
            assert settings["USHER_KAFKA__BROKERS"].endswith(":9098"), "brokers must use MSK's IAM port"
        if "USHER_POSTGRES__URL" in settings:
            assert settings["USHER_POSTGRES__URL"].endswith("?sslmode=verify-full&sslrootcert=/etc/ssl/certs/rds.pem")
        if "USHER_REDIS__URL" in settings:
            host = root(name).one("aws_elasticache_replication_group")["primary_endpoint_address"]
            assert settings["USHER_REDIS__URL"] == f"rediss://{host}:6379/0", role
    for _, container in root(name).containers():
        logs = container["logConfiguration"]
        assert logs["logDriver"] == "awslogs" or logs["options"]["TLS"] == "on"


@pytest.mark.parametrize("name", ["prod", "dr"])
def test_event_log_backups_on_efs_are_encrypted_and_require_an_iam_role(name: str) -> None:
    assert all(it.values["encrypted"] for it in root(name).all("aws_efs_file_system"))
    for it in root(name).all("aws_efs_file_system_policy"):
        allow, deny = json.loads(it.values["policy"])["Statement"]
        assert all(":role/" in role for role in allow["Principal"]["AWS"])
        assert (deny["Effect"], deny["Condition"]) == ("Deny", {"Bool": {"aws:SecureTransport": "false"}})
    for it in root(name).all("aws_ecs_task_definition"):
        for mount in it.values["volume"][0]["efs_volume_configuration"]:
            assert mount["transit_encryption"] == mount["authorization_config"][0]["iam"] == "ENABLED"
