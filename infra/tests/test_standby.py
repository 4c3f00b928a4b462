"""Checks the preconditions of a failover. tests/slow/test_failover.py runs a full one."""

import runpy

from applied import Root, root
from workspace import INFRA


def guarded(tf_state: Root) -> set[str]:
    return {it for guard in tf_state.resources if ".guard" in guard.address for it in guard.values["triggers_replace"]}


def test_the_log_its_backups_and_the_keys_are_guarded_against_deletion() -> None:
    for tf_state in (root("prod"), root("dr")):
        rings = [
            it.values for it in tf_state.all("aws_secretsmanager_secret") if it.values["name"].endswith("/receipt")
        ]
        needed = [
            tf_state.one("aws_msk_cluster"),
            tf_state.one("aws_db_instance"),
            tf_state.all("aws_kms_key")[0].values,
            *rings,
        ]
        assert {it["arn"] for it in needed} <= guarded(tf_state)
    standby = root("dr", "standby_has_no_cloudfront")
    backups = standby.one("aws_db_instance_automated_backups_replication")["id"]
    assert guarded(standby) == {standby.one("aws_efs_file_system")["arn"], standby.one("aws_kms_key")["arn"], backups}
    assert not guarded(root("dev"))


def test_every_secret_except_passwords_is_replicated_to_the_standby_and_restored() -> None:
    secrets = {it.values["name"]: it.values["replica"] for it in root("prod").all("aws_secretsmanager_secret")}
    needed = {name for name in secrets if not name.endswith(("/postgres", "/redis"))}
    assert {name for name, replicas in secrets.items() if replicas} == needed
    assert {f"usher-prod/{name}" for name in runpy.run_path(str(INFRA / "failover"))["REPLICATED"]} == needed


def test_standby_region_starts_no_service_before_the_restore() -> None:
    tf_state = root("dr", "applies_when_activated")
    assert {it.values["desired_count"] for it in tf_state.all("aws_ecs_service")} == {0}
    assert {it.values["service_namespace"] for it in tf_state.all("aws_appautoscaling_target")} == {"kafka"}


def test_standby_region_manages_no_dns_records() -> None:
    assert not [
        it.address for it in root("dr", "applies_when_serving_the_domain").resources if it.type == "aws_route53_record"
    ]


def test_standby_region_reads_the_datadog_key_from_its_replicated_secret() -> None:
    logs = dict(root("dr", "applies_when_serving_the_domain").containers())["command"]["logConfiguration"]
    assert logs["secretOptions"][0]["valueFrom"] == "arn:aws:secretsmanager:eu-west-1:123456789012:secret:datadog"
