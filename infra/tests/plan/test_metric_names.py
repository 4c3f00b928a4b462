"""Every alarm names a metric that AWS or Datadog publishes, for a resource that exists.

tests/running checks the alarms on usher's own metrics against a running usher.
"""

import tomllib
from pathlib import Path

import pytest

from alerting import datadog_series
from applied import ENVIRONMENTS, Root, root

VENDORS = tomllib.loads(Path(__file__).with_name("vendor_metrics.toml").read_text())


def dimension_values(tf_state: Root) -> dict[str, set[str]]:
    """The values that each CloudWatch dimension has for the root's resources."""

    def values(kind: str, attribute: str) -> set[str]:
        return {it.values[attribute] for it in tf_state.resources if it.type == kind}

    redis, kafka = tf_state.one("aws_elasticache_replication_group"), tf_state.one("aws_msk_cluster")
    nodes = range(1, redis["num_cache_clusters"] + 1)
    return {
        "LoadBalancer": values("aws_lb", "arn_suffix"),
        "TargetGroup": values("aws_lb_target_group", "arn_suffix"),
        "ClusterName": values("aws_ecs_cluster", "name"),
        "ServiceName": values("aws_ecs_service", "name"),
        "FileSystemId": values("aws_efs_file_system", "id"),
        "FunctionName": values("aws_lambda_function", "function_name"),
        "DBInstanceIdentifier": values("aws_db_instance", "identifier"),
        "CacheClusterId": {f"{redis['replication_group_id']}-{node:03}" for node in nodes},
        "Cluster Name": {kafka["cluster_name"]},
        "Broker ID": {str(broker + 1) for broker in range(kafka["number_of_broker_nodes"])},
    }


@pytest.mark.parametrize("name", ENVIRONMENTS)
def test_cloudwatch_alarms_use_published_metrics_with_their_dimensions(name: str) -> None:
    known = dimension_values(root(name))
    for alarm in root(name).all("aws_cloudwatch_metric_alarm"):
        for metric in [it for query in alarm.values["metric_query"] for it in query["metric"]] or [alarm.values]:
            if metric["namespace"] != "usher":
                published = VENDORS["cloudwatch"].get(metric["namespace"], [])
                dimensions = [set(it["dimensions"]) for it in published if metric["metric_name"] in it["metrics"]]
                assert set(metric["dimensions"]) in dimensions, alarm.address
                assert all(value in known[key] for key, value in metric["dimensions"].items()), alarm.address


def test_datadog_queries_use_published_metrics_and_tags() -> None:
    published = {
        f"{prefix}.{metric}": set(it["tags"]) for prefix, it in VENDORS["datadog"].items() for metric in it["metrics"]
    }
    used = [it for it in datadog_series(root("prod")) if not it.metric.startswith("usher.")]
    assert {it.metric for it in used} == set(published)
    for it in used:
        assert it.tags <= published[it.metric], it
