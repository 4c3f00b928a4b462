"""ECS for the tests of the release scripts: moto, plus task exits, rollouts, rollbacks and late responses."""

import copy
from typing import Any

import boto3
from botocore.exceptions import ClientError

CLUSTER = "usher-prod"
OLD, NEW = "usher@sha256:old", "usher@sha256:new"
CONFIGURATION = {
    "minimumHealthyPercent": 100,
    "maximumPercent": 200,
    "deploymentCircuitBreaker": {"enable": True, "rollback": True},
    "alarms": {"alarmNames": ["failed-requests"], "enable": True, "rollback": True},
}


def create_cluster(image: str = OLD) -> None:
    """Creates services on `image`, and newer task definitions as if Terraform had changed a setting."""
    ecs: Any = boto3.client("ecs")
    ecs.create_cluster(clusterName=CLUSTER)
    for role in ("migrate", "projector", "watch", "query", "command"):
        for settings in ("old", "new"):
            usher = {
                "name": "usher",
                "image": image,
                "memory": 512,
                "environment": [{"name": "SETTINGS", "value": settings}],
                "logConfiguration": {"logDriver": "awslogs", "options": {"awslogs-group": f"/{CLUSTER}/{role}"}},
            }
            containers = [usher, {"name": "logs", "image": "logs", "memory": 128}]
            ecs.register_task_definition(family=f"{CLUSTER}-{role}", containerDefinitions=containers)
        ecs.create_service(cluster=CLUSTER, serviceName=role, taskDefinition=f"{CLUSTER}-{role}:1", desiredCount=1)


class Ecs:
    """Wraps moto's ECS client. The task or service named `failing` fails. A change is invisible for `late` calls."""

    def __init__(self, failing: str | None = None, late: int = 0) -> None:
        self.real: Any = boto3.client("ecs")
        self.failing, self.late = failing, late
        self.steps: list[str] = []
        self.commands: list[list[str]] = []
        self.tasks: list[tuple[str, str, str]] = []
        # By service: whether the circuit breaker and the alarms could roll its last deployment back.
        self.rollbacks: dict[str, set[bool]] = {}
        self.deployments: dict[str, list[dict[str, Any]]] = {}
        self.configurations: dict[str, Any] = {}
        self._late_calls: dict[str, int] = {}
        self._outdated: dict[str, Any] = {}

    def __getattr__(self, name: str) -> Any:
        return getattr(self.real, name)

    def register_task_definition(self, **request: Any) -> Any:
        response = self.real.register_task_definition(**request)
        self._late_calls[response["taskDefinition"]["taskDefinitionArn"]] = self.late
        return response

    def run_task(self, **request: Any) -> Any:
        self._require_definition(request["taskDefinition"], "RunTask")
        definition = self.real.describe_task_definition(taskDefinition=request["taskDefinition"])["taskDefinition"]
        role, usher = definition["family"].removeprefix(f"{CLUSTER}-"), definition["containerDefinitions"][0]
        commands = [it["command"] for it in request["overrides"]["containerOverrides"]]
        self.steps.append(commands[0][0] if commands else role)
        self.commands += commands
        self.tasks.append((role, usher["image"], usher["environment"][0]["value"]))
        assert request["networkConfiguration"]["awsvpcConfiguration"]["securityGroups"] == [f"sg-{role}"]
        self._late_calls["task"] = self.late
        return {"tasks": [{"taskArn": "task"}], "failures": []}

    def describe_tasks(self, **_: Any) -> Any:
        if self._is_late("task"):
            return {"tasks": [], "failures": [{"arn": "task", "reason": "MISSING"}]}
        containers = [{"name": "logs"}, {"name": "usher", "exitCode": int(self.steps[-1] == self.failing)}]
        task = {"lastStatus": "STOPPED", "stoppedReason": "Essential container exited", "containers": containers}
        return {"tasks": [task], "failures": []}

    def update_service(self, **request: Any) -> Any:
        name, definition = request["service"], request.get("taskDefinition")
        self._require_definition(definition or "", "UpdateService")
        [before] = self._describe(cluster=request["cluster"], services=[name])["services"]
        self._outdated[name], self._late_calls[name] = before, self.late
        self.configurations[name] = configuration = request.get("deploymentConfiguration", self.configuration(name))
        if definition and name != "migrate":
            self.steps.append(name)
            self.rollbacks[name] = {configuration[it]["rollback"] for it in ("deploymentCircuitBreaker", "alarms")}
            new = {"taskDefinition": definition, "status": "PRIMARY", "rolloutState": "COMPLETED"}
            self.deployments[name] = [new]
            if name == self.failing:
                new["rolloutState"] = "FAILED"
                old = [it | {"status": "ACTIVE"} for it in before["deployments"]]
                self.deployments[name] += old
                if True in self.rollbacks[name]:
                    new["status"], old[0]["status"] = "ACTIVE", "PRIMARY"
                    request["taskDefinition"] = before["taskDefinition"]
        return self.real.update_service(**request)

    def describe_services(self, **request: Any) -> Any:
        found = self._describe(**request)["services"]
        return {
            "services": [self._outdated[it["serviceName"]] if self._is_late(it["serviceName"]) else it for it in found]
        }

    def configuration(self, name: str) -> Any:
        return copy.deepcopy(self.configurations.get(name, CONFIGURATION))

    def _describe(self, **request: Any) -> Any:
        response = self.real.describe_services(**request)
        for service in response["services"]:
            name = service["serviceName"]
            first = {"taskDefinition": service["taskDefinition"], "status": "PRIMARY", "rolloutState": "COMPLETED"}
            service |= {
                "networkConfiguration": {"awsvpcConfiguration": {"securityGroups": [f"sg-{name}"], "subnets": ["a"]}},
                "deployments": self.deployments.get(name, [first]),
                "deploymentConfiguration": self.configuration(name),
                "runningCount": 0,
                "pendingCount": 0,
            }
        return response

    def _is_late(self, key: str) -> bool:
        self._late_calls[key] = self._late_calls.get(key, 0) - 1
        return self._late_calls[key] >= 0

    def _require_definition(self, definition: str, action: str) -> None:
        if self._is_late(definition):
            raise ClientError({"Error": {"Code": "ClientException", "Message": "TaskDefinition not found."}}, action)
