"""Kafka, Redis and Postgres keep their data, and survive the loss of a zone."""

import pytest

from applied import ENVIRONMENTS, root

PRODUCTION = ("prod", "dr")


@pytest.mark.parametrize("name", ENVIRONMENTS)
def test_kafka_keeps_acknowledged_records_when_a_zone_is_lost(name: str) -> None:
    cluster, configuration = root(name).one("aws_msk_cluster"), root(name).one("aws_msk_configuration")
    properties = dict(line.split("=") for line in configuration["server_properties"].splitlines())
    assert cluster["number_of_broker_nodes"] == 3 and cluster["configuration_info"][0]["arn"] == configuration["arn"]
    assert (properties["default.replication.factor"], properties["min.insync.replicas"]) == ("3", "2")
    assert properties["unclean.leader.election.enable"] == properties["auto.create.topics.enable"] == "false"
    assert int(properties["replica.fetch.max.bytes"]) >= int(properties["message.max.bytes"]) > 16 * 2**20
    assert not [key for key in properties if "retention" in key or "cleanup" in key]


@pytest.mark.parametrize("name", ENVIRONMENTS)
def test_kafka_has_its_documented_version_and_disks_that_grow(name: str) -> None:
    kafka = root(name).within("module.kafka")
    cluster = kafka.one("aws_msk_cluster")
    assert cluster["kafka_version"] == ("3.9.x" if name == "dev" else "4.1.x.kraft")
    size_gb = cluster["broker_node_group_info"][0]["storage_info"][0]["ebs_storage_info"][0]["volume_size"]
    assert kafka.one("aws_appautoscaling_target")["max_capacity"] >= (5 if name == "dev" else 10) * size_gb
    [policy] = kafka.one("aws_appautoscaling_policy")["target_tracking_scaling_policy_configuration"]
    assert policy["target_value"] < 80, "the disks must grow before their alarm fires"
    assert cluster["logging_info"][0]["broker_logs"][0]["cloudwatch_logs"][0]["enabled"]


@pytest.mark.parametrize("name", ENVIRONMENTS)
def test_redis_never_evicts_keys(name: str) -> None:
    parameters = root(name).one("aws_elasticache_parameter_group")
    assert parameters["parameter"] == [{"name": "maxmemory-policy", "value": "noeviction"}]
    assert root(name).one("aws_elasticache_replication_group")["parameter_group_name"] == parameters["name"]


@pytest.mark.parametrize("name", PRODUCTION)
def test_redis_and_postgres_fail_over_to_another_zone(name: str) -> None:
    redis = root(name).one("aws_elasticache_replication_group")
    assert redis["num_cache_clusters"] >= 2 and redis["automatic_failover_enabled"] and redis["multi_az_enabled"]
    assert root(name).database()["multi_az"]


@pytest.mark.parametrize("name", PRODUCTION)
def test_postgres_has_backups_automatic_patches_and_storage_autoscaling(name: str) -> None:
    database = root(name).database()
    assert database["backup_retention_period"] == 14 and database["auto_minor_version_upgrade"]
    assert database["skip_final_snapshot"] is False and database["delete_automated_backups"] is False
    assert database["max_allocated_storage"] >= 1000 and database["storage_type"] == "gp3"
    assert not database["apply_immediately"], "an apply would restart the database during a sale"
    assert database["enabled_cloudwatch_logs_exports"] == ["postgresql"]


def test_deletion_protection_is_on_in_production_and_off_in_dev() -> None:
    for name in ENVIRONMENTS:
        protected = name in PRODUCTION
        assert root(name).database()["deletion_protection"] == protected
        assert root(name).one("aws_lb")["enable_deletion_protection"] == protected
        windows = {it.values["recovery_window_in_days"] for it in root(name).all("aws_secretsmanager_secret")}
        assert windows == {30 if protected else 0}


def test_analysts_sign_in_with_iam_to_the_database_or_its_optional_replica() -> None:
    databases = root("prod").by("identifier", "aws_db_instance")
    assert databases["usher-prod-analysts"]["replicate_source_db"] == "usher-prod"
    assert all(it["iam_database_authentication_enabled"] for it in databases.values())
    assert len(root("dev").all("aws_db_instance")) == 1
    group = root("prod").one("aws_db_parameter_group")
    limit_kb = {it["name"]: it["value"] for it in group["parameter"]}["temp_file_limit"]
    assert int(limit_kb) * 10 == root("prod").database()["allocated_storage"] * 2**20
    assert group["family"] == f"postgres{root('prod').database()['engine_version']}"
