"""Evaluates a running deployment's Prometheus alerts, and the CloudWatch alarms on its Lambda functions' metrics.

Only their conditions are evaluated. tests/plan and compose/prometheus/rules.test.yml check how long these must hold.
"""

import json
import os
import re
import urllib.parse
from dataclasses import dataclass
from typing import Any

import boto3
import pytest

from applied import Root
from deployment import Deployment
from lambdas import Invocation, invoke
from processes import Process, free_port, is_listening, until
from visitors import request
from workspace import INFRA, shared_workspace

RULES = INFRA.parent / "compose/prometheus/rules.yml"


def alert_queries() -> dict[str, str]:
    """Every alert's query. Each must be on one line, so that no YAML parser is needed."""
    found = dict(re.findall(r"- alert: (\w+)\n\s+expr: (.+)\n", RULES.read_text()))
    assert len(found) == RULES.read_text().count("- alert:")
    return found


@dataclass(frozen=True)
class Series:
    """A metric in a Datadog query, the tags that it is filtered or grouped by, and the values that it selects."""

    metric: str
    tags: set[str]
    filters: dict[str, str]


def datadog_series(tf_state: Root) -> list[Series]:
    """Every use of a metric in Datadog's monitors and dashboards."""
    if not shared_workspace().has_datadog:
        pytest.skip("Datadog's provider could not be downloaded")
    queries = [it.values["query"] for it in tf_state.all("datadog_monitor")]
    for it in tf_state.all("datadog_dashboard_json"):
        widgets = json.loads(it.values["dashboard"])["widgets"]
        queries += [widget["definition"]["requests"][0]["queries"][0]["query"] for widget in widgets]
    found = []
    for query in queries:
        uses = re.findall(r"\b(?:avg|sum|min|max|p\d+):([\w.]+)\{(.*?)\}(?: by \{(.*?)\})?", query)
        assert len(uses) == len(re.findall(r"\w\{", query)) > 0, query
        for metric, scope, groups in uses:
            tags = {*re.findall(r"(\w+):", scope), *re.findall(r"\w+", groups)}
            found.append(Series(metric, tags, dict(re.findall(r"(?:^|,)(\w+):([^,]+)", scope))))
    return found


class Signals:
    """Evaluates a deployment's alarms. Creates in moto the scaling targets and target group that the Lambdas use."""

    def __init__(self, deployment: Deployment) -> None:
        self.deployment = deployment
        self.target_group = self._register_projector()
        self._register_scaling_targets()
        self.prometheus = self._start_prometheus()

    def ahead(self, **local: str) -> Invocation:
        """Invokes the scaling Lambda, by default without load balancer capacity reservations, which moto lacks."""
        defaults = {"OPENINGS": f"{self.deployment.url}/v1/openings", "MAX_RESERVED_LCUS": "0"}
        return invoke(self.deployment.tf_state, "ahead", None, **defaults | local)

    def monitor(self) -> Invocation:
        return invoke(self.deployment.tf_state, "monitor", TARGET_GROUP=self.target_group)

    def alarms(self) -> set[str]:
        """The names of the alarms whose threshold the Lambda functions' metrics exceed. Every alarm must have data."""
        metrics, raised = self.ahead().metrics | self.monitor().metrics, set()
        for name, alarm in self.deployment.tf_state.by("alarm_name", "aws_cloudwatch_metric_alarm").items():
            if alarm["namespace"] == "usher" and alarm["dimensions"]:
                assert alarm["comparison_operator"] == "GreaterThanThreshold"
                if metrics["usher", alarm["metric_name"], json.dumps(alarm["dimensions"])] > alarm["threshold"]:
                    raised.add(name.removeprefix(f"{self.deployment.name}-"))
        return raised

    def query(self, expression: str) -> list[Any]:
        response = request("GET", f"{self.prometheus}/query?{urllib.parse.urlencode({'query': expression})}")
        return list(response.json()["data"]["result"])

    def is_alerting(self, alert: str) -> bool:
        return bool(self.query(alert_queries()[alert]))

    def wait_for(self, expression: str) -> None:
        until(lambda: self.query(expression), expression)

    def expect(self, alert: str, *alarms: str) -> None:
        """Waits until Prometheus raises `alert`, then asserts that CloudWatch has raised exactly `alarms`."""
        self.wait_for(alert_queries()[alert])
        assert self.alarms() == set(alarms)

    def expect_end(self, alert: str, *remaining_alarms: str) -> None:
        until(lambda: not self.is_alerting(alert), f"the end of {alert}")
        assert self.alarms() == set(remaining_alarms)

    def _register_projector(self) -> str:
        balancers, port = boto3.client("elbv2"), self.deployment.ports["projector"]
        network = boto3.client("ec2").create_vpc(CidrBlock="10.40.0.0/16")["Vpc"]["VpcId"]
        created = balancers.create_target_group(
            Name="projector", Protocol="HTTP", Port=port, VpcId=network, TargetType="ip"
        )
        arn = str(created["TargetGroups"][0]["TargetGroupArn"])
        # Nothing listens on the second address, as on an instance that is starting.
        targets = [{"Id": "127.0.0.1", "Port": port}, {"Id": "127.0.0.2", "Port": port}]
        balancers.register_targets(TargetGroupArn=arn, Targets=targets)
        return arn

    def _register_scaling_targets(self) -> None:
        ecs, name = boto3.client("ecs"), self.deployment.name
        ecs.create_cluster(clusterName=name)
        for it in self.deployment.tf_state.within("module.scaling").all("aws_appautoscaling_target"):
            ecs.create_service(cluster=name, serviceName=it.values["resource_id"].rpartition("/")[2], desiredCount=2)
            boto3.client("application-autoscaling").register_scalable_target(
                ServiceNamespace="ecs",
                ResourceId=it.values["resource_id"],
                ScalableDimension=it.values["scalable_dimension"],
                MinCapacity=it.values["min_capacity"],
                MaxCapacity=it.values["max_capacity"],
            )

    def _start_prometheus(self) -> str:
        deployment, folder = self.deployment, self.deployment.folder
        redis, postgres, port = (free_port() for _ in range(3))
        jobs = {"usher": list(deployment.ports.values()), "redis": [redis], "postgres": [postgres]}
        scraped = [
            {"job_name": job, "static_configs": [{"targets": [f"127.0.0.1:{it}" for it in ports]}]}
            for job, ports in jobs.items()
        ]
        # Prometheus expects YAML, of which JSON is a subset.
        settings = {"global": {"scrape_interval": "2s"}, "rule_files": [str(RULES)], "scrape_configs": scraped}
        (folder / "prometheus.yml").write_text(json.dumps(settings))
        database = {
            "DATA_SOURCE_NAME": f"postgresql://rdsadmin@127.0.0.1:{deployment.postgres.port}/usher?sslmode=disable"
        }
        for program, listens, *arguments in (
            ["prometheus-redis-exporter", str(redis), f"--redis.addr=127.0.0.1:{deployment.redis.port}"],
            ["prometheus-postgres-exporter", str(postgres)],
            ["prometheus", str(port), "--config.file=prometheus.yml", "--storage.tsdb.path=prometheus"],
        ):
            command = [program, f"--web.listen-address=127.0.0.1:{listens}", *arguments]
            environment = database | {"PATH": os.environ["PATH"]}
            process = Process(deployment.cleanup, folder / f"{program}.log", command, cwd=folder, env=environment)
        process.until(
            lambda: is_listening(port) and request("GET", f"http://127.0.0.1:{port}/-/ready").status == 200,
            "Prometheus",
        )
        self.prometheus = f"http://127.0.0.1:{port}/api/v1"
        self.wait_for(f"sum(up) == {sum(map(len, jobs.values()))}")
        return self.prometheus
