"""The ECS services: health checks, releases, sizes and scaling."""

import json
import re
from typing import Any

import pytest

from applied import ENVIRONMENTS, root
from workspace import INFRA

ROLES = ("command", "query", "projector", "watch")
# The memory in GiB that Fargate offers for each number of CPU units.
FARGATE = {256: (0.5, 2), 512: (1, 4), 1024: (2, 8), 2048: (4, 16), 4096: (8, 30)}


def services(name: str = "prod") -> dict[str, Any]:
    return root(name).within("module.services").by("name", "aws_ecs_service")


def limits(name: str) -> Any:
    return json.loads(root(name).function_settings("ahead")["LIMITS"])


@pytest.mark.parametrize("role", ROLES)
def test_a_dead_instance_is_noticed_within_30_seconds_but_not_at_its_first_failure(role: str) -> None:
    service, routed = services()[role], json.dumps([it.values for it in root("prod").all("aws_lb_listener_rule")])
    assert len(service["load_balancer"]) == (2 if role == "query" else 1)
    assert service["health_check_grace_period_seconds"] == 900
    for arn in (it["target_group_arn"] for it in service["load_balancer"]):
        assert arn in routed, "a target group needs a listener rule to be health-checked"
        group = root("prod").by("arn", "aws_lb_target_group")[arn]
        [check] = group["health_check"]
        assert (check["path"], check["matcher"]) == ("/health/live" if role == "watch" else "/health/ready", "200")
        assert check["interval"] * check["unhealthy_threshold"] == 30 and 2 < check["timeout"] < check["interval"]
        assert check["enabled"] is not False and check["interval"] * check["healthy_threshold"] <= 30
        assert group["target_type"] == "ip" and group["load_balancing_cross_zone_enabled"] != "false"
        assert not any(it["enabled"] for it in group["stickiness"])


@pytest.mark.parametrize("role", ROLES)
def test_a_release_starts_new_instances_first_and_rolls_back(role: str) -> None:
    service = services()[role]
    assert (service["deployment_minimum_healthy_percent"], service["deployment_maximum_percent"]) == (100, 200)
    assert service["deployment_circuit_breaker"] == [{"enable": True, "rollback": True}]
    assert service["launch_type"] == "FARGATE" and not service["enable_execute_command"]
    if role in ("command", "query"):
        assert service["alarms"] == [{"alarm_names": ["usher-prod-failed-requests"], "enable": True, "rollback": True}]


@pytest.mark.parametrize("role", ["command", "query"])
def test_a_stopping_instance_finishes_its_requests(role: str) -> None:
    container, settings = dict(root("prod").containers())[role], dict(root("prod").settings())[role]
    delay_s = int(settings["USHER_HTTP__SHUTDOWN_DELAY_S"])
    # The numbers are from "Graceful shutdown" in docs/operate/cluster.md.
    assert 5 <= delay_s <= 20 and container["stopTimeout"] >= delay_s + 40
    drain_s = int(root("prod").by("name", "aws_lb_target_group")[f"usher-prod-{role}"]["deregistration_delay"])
    assert (30 if role == "command" else 10) <= drain_s <= 60
    assert container["ulimits"][0]["softLimit"] > 20_000, "the file limit must allow one descriptor per event stream"


@pytest.mark.parametrize(
    ("file", "attributes"),
    [
        ("services/main.tf", {"task_definition", "desired_count", "rollback"}),
        ("log-copy/main.tf", {"task_definition"}),
        ("scaling/main.tf", {"min_capacity", "suspended_state", "insecure_value"}),
        ("load-balancer/main.tf", {"minimum_load_balancer_capacity"}),
        ("redis/main.tf", {"authentication_mode"}),
        ("postgres/main.tf", {"restore_to_point_in_time"}),
        ("kafka/main.tf", {"volume_size", "kafka_version"}),
    ],
)
def test_terraform_ignores_attributes_that_change_at_run_time(file: str, attributes: set[str]) -> None:
    """A plan does not show lifecycle rules, so this reads the source."""
    source = re.sub(r"#.*|\[0\]", "", (INFRA / "modules" / file).read_text())
    lists = re.findall(r"ignore_changes\s*=\s*\[(.*?)\]", source, re.DOTALL)
    assert {name.rpartition(".")[2] for names in lists for name in re.findall(r"[\w.]+", names)} == attributes


@pytest.mark.parametrize("name", ENVIRONMENTS)
def test_containers_are_unprivileged_pinned_and_fit_fargate(name: str) -> None:
    for role, container in root(name).containers():
        assert container["readonlyRootFilesystem"] and container["user"] == "65532:65532", role
        assert container["essential"] and "@sha256:" in container["image"] and not container.get("privileged"), role
        assert container["mountPoints"] == [{"sourceVolume": "data", "containerPath": "/data", "readOnly": False}]
    for it in root(name).all("aws_ecs_task_definition"):
        least, most = FARGATE[int(it.values["cpu"])]
        assert least <= int(it.values["memory"]) / 1024 <= most, it.address
        assert it.values["runtime_platform"][0]["cpu_architecture"] == "X86_64", "images are built for X86_64"
        for container in json.loads(it.values["container_definitions"]):
            assert container["name"] != "datadog" or not container["essential"], "a Datadog crash must not stop usher"
    for role, settings in root(name).settings():
        assert (settings["USHER_DATA__DIR"], settings["USHER_TRACE__FORMAT"]) == ("/data", "json"), role


@pytest.mark.parametrize("name", ["prod", "dr"])
def test_production_tasks_are_large_enough_and_their_logs_are_kept_for_a_year(name: str) -> None:
    definitions = root(name).by("family", "aws_ecs_task_definition")
    for role, (cpu, memory) in {"command": (1024, 4096), "query": (512, 2048), "projector": (1024, 2048)}.items():
        definition = definitions[f"usher-{name}-{role}"]
        assert int(definition["cpu"]) >= cpu and int(definition["memory"]) >= memory, role
    assert definitions[f"usher-{name}-command"]["ephemeral_storage"] == [{"size_in_gib": 50}]
    for it in root(name).all("aws_cloudwatch_log_group"):
        assert (365 if "module.services" in it.address else 30) <= it.values["retention_in_days"] <= 365, it.address


def test_production_has_a_second_instance_of_each_role_that_a_sale_needs() -> None:
    counts = {role: it["desired_count"] for role, it in services().items()}
    assert counts == {"command": 2, "query": 2, "projector": 2, "watch": 1, "migrate": 0}
    assert root("dr").outputs["failover"]["counts"] == counts


def test_kafka_timeouts_respect_the_brokers_minimum_and_outlast_a_leader_election() -> None:
    settings, properties = dict(root("prod").settings())["command"], root("prod").one("aws_msk_configuration")
    minimum = dict(line.split("=") for line in properties["server_properties"].splitlines())[
        "group.min.session.timeout.ms"
    ]
    assert int(minimum) <= int(settings["USHER_KAFKA__SESSION_TIMEOUT_MS"]) <= 6000
    # MSK takes nine seconds to replace a partition's leader.
    assert 9000 < int(settings["USHER_KAFKA__MESSAGE_TIMEOUT_MS"]) < int(settings["USHER_WRITER__PATIENCE_MS"])


@pytest.mark.parametrize("name", ["prod", "dr"])
def test_production_autoscales_on_cpu_and_has_room_for_two_million_visitors(name: str) -> None:
    targets, policies = (root(name).by("resource_id", f"aws_appautoscaling_{it}") for it in ("target", "policy"))
    for role, each in {"command": 250_000, "query": 50_000}.items():
        target, limit = targets[f"service/usher-{name}/{role}"], limits(name)[role]
        assert limit == {"least": target["min_capacity"], "most": target["max_capacity"], "visitors_each": each}
        assert limit["least"] == 2 and limit["most"] * each >= 2_000_000
        [policy] = policies[target["resource_id"]]["target_tracking_scaling_policy_configuration"]
        assert (
            policy["predefined_metric_specification"][0]["predefined_metric_type"] == "ECSServiceAverageCPUUtilization"
        )
        assert 30 <= policy["target_value"] <= 65, "the remaining zones must have room for a lost one"
        assert policy["scale_out_cooldown"] <= 60 and 300 <= policy["scale_in_cooldown"] <= 1800
        assert not policy["disable_scale_in"]


def test_the_documented_fargate_quota_suffices() -> None:
    def vcpus(name: str, *, at_peak: bool) -> float:
        definitions = root(name).by("family", "aws_ecs_task_definition")
        counts = {role: max(it["desired_count"], 1) for role, it in services(name).items()}
        counts |= {role: it["most"] for role, it in limits(name).items() if at_peak}
        return 2 * sum(count * int(definitions[f"usher-{name}-{role}"]["cpu"]) / 1024 for role, count in counts.items())

    dev = vcpus("dev", at_peak=False)
    assert (dev + vcpus("prod", at_peak=False), dev + vcpus("prod", at_peak=True)) == (14, 64)


@pytest.mark.parametrize("name", ENVIRONMENTS)
def test_the_scaling_and_monitoring_functions_run_every_minute_on_their_own_environment(name: str) -> None:
    for scheduled in ("ahead", "monitor"):
        schedule = root(name).by("name", "aws_scheduler_schedule")[f"usher-{name}-{scheduled}-each-minute"]
        assert schedule["schedule_expression"] == "rate(1 minute)" and schedule["state"] != "DISABLED"
        assert schedule["flexible_time_window"][0]["mode"] == "OFF"
    settings = root(name).function_settings("ahead")
    assert (settings["OPENINGS"], settings["CLUSTER"]) == ("https://tickets.example.com/v1/openings", f"usher-{name}")
    assert settings["LOAD_BALANCER"] == root(name).one("aws_lb")["arn"]
    assert settings["MAX_RESERVED_LCUS"] == ("0" if name == "dev" else "2000")
    assert json.loads(settings["EXPECTED"])["default"] == (1000 if name == "dev" else 20_000)
    assert root(name).one("aws_ssm_parameter")["name"] == f"/{settings['NAME']}/scaling/hold-until"
    assert "targetgroup/projector/" in root(name).function_settings("monitor")["TARGET_GROUP"]
    for function in (it.values for it in root(name).all("aws_lambda_function")):
        file, _, handler = function["handler"].partition(".")
        assert f"def {handler}(" in (INFRA / f"functions/{file}.py").read_text()
        assert function["function_name"].endswith(file.replace("_", "-")) and function["runtime"] >= "python3.14"
        assert function["timeout"] >= (900 if file == "rotation" else 30) and function["memory_size"] >= 256
        assert function["reserved_concurrent_executions"] is None


def test_only_dev_shuts_down_at_night_and_all_its_services_restart_in_the_morning() -> None:
    assert {name for name in ENVIRONMENTS if root(name).within("module.sleep").resources} == {"dev"}
    schedules = {
        json.loads(it.values["target"][0]["input"])["act"]: (
            it.values["schedule_expression"],
            it.values["schedule_expression_timezone"],
        )
        for it in root("dev").within("module.sleep").all("aws_scheduler_schedule")
    }
    assert schedules == {
        "sleep": ("cron(0 20 ? * MON-FRI *)", "Europe/Berlin"),
        "wake": ("cron(30 7 ? * MON-FRI *)", "Europe/Berlin"),
        "reconcile": ("rate(5 minutes)", "Europe/Berlin"),
    }
    settings = root("dev").function_settings("sleep")
    assert json.loads(settings["COUNTS"]) == {role: services("dev")[role]["desired_count"] for role in ROLES}
    assert settings["CLUSTER"] == settings["DATABASE"] == "usher-dev"
