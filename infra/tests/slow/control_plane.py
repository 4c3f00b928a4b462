"""A local stand-in for what infra/failover calls and moto cannot do: ECS that runs tasks, and `terraform apply`.

Services and task definitions come from Terraform's mocked runs, and tasks are real usher processes.
"""

import json
import re
import threading
from collections.abc import Callable
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any

from applied import Root, root
from deployment import LONG_RUNNING_ROLES, Deployment
from processes import Process

Document = dict[str, Any]


class ControlPlane(HTTPServer):
    """Fake AWS APIs for the standby region. The primary region responds only while `primary_roles` is set."""

    def __init__(self, primary: Deployment, create: Callable[[Root], Deployment], folder: Path) -> None:
        """`create` starts the standby's servers. `folder` is its Terraform root."""
        super().__init__(("127.0.0.1", 0), Handler)
        self.primary, self.create, self.folder = primary, create, folder
        self.standby: Deployment | None = None
        self.primary_roles: dict[str, Process] | None = None
        self.definitions: dict[str, Document] = {}
        self.services: dict[str, Document] = {}
        self.processes: dict[str, Process] = {}
        self.aliases: list[str] = []
        self.calls: list[str] = []
        self.after_call: Callable[[str], None] = lambda _: None
        self._load(root("dr", "standby_has_no_cloudfront"))
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def terraform(self, command: str) -> Document:
        if command == "apply":
            variables = json.loads((self.folder / "failover.auto.tfvars.json").read_text())
            tf_state = root(
                "dr", "applies_when_serving_the_domain" if variables["answers_for_domain"] else "applies_when_activated"
            )
            self.standby = self.standby or self.create(tf_state)
            self._load(tf_state)
        return {name: {"value": value} for name, value in self.tf_state.outputs.items()}

    def ecs(self, action: str, request: Document) -> Document:
        match action:
            case "DescribeServices":
                return {"services": [self._describe(name) for name in request["services"] if name in self.services]}
            case "DescribeTaskDefinition":
                return {"taskDefinition": self.definitions[request["taskDefinition"]]}
            case "RegisterTaskDefinition":
                arn = f"{request['family']}:{len(self.definitions)}"
                self.definitions[arn] = self.definitions[request["family"]] = request
                return {"taskDefinition": {"taskDefinitionArn": arn}}
            case "UpdateService":
                self._update(request["service"], request)
                return {}
            case "RunTask":
                role = self.definitions[request["taskDefinition"]]["family"].rpartition("-")[2]
                self._start(role, request["taskDefinition"], *request["overrides"]["containerOverrides"])
                return {"tasks": [{"taskArn": role}]}
            case "DescribeTasks":
                code = self.processes[request["tasks"][0]].child.poll()
                status = "RUNNING" if code is None else "STOPPED"
                return {"tasks": [{"lastStatus": status, "containers": [{"name": "usher", "exitCode": code}]}]}
        raise NotImplementedError(action)

    def primary_ecs(self, action: str, request: Document) -> Document:
        assert self.primary_roles and request["cluster"] == self.primary.name
        if action == "UpdateService":
            assert request["desiredCount"] == 0
            self.primary_roles[request["service"]].child.terminate()
            return {}
        assert action == "DescribeServices"
        running = {name: int(self.primary_roles[name].child.poll() is None) for name in request["services"]}
        return {"services": [{"serviceName": it, "runningCount": running[it], "pendingCount": 0} for it in running]}

    def _load(self, tf_state: Root) -> None:
        self.tf_state = tf_state
        for it in (it.values for it in tf_state.all("aws_ecs_task_definition")):
            containers = json.loads(it["container_definitions"])
            self.definitions.setdefault(it["family"], {"family": it["family"], "containerDefinitions": containers})
        for service in tf_state.all("aws_ecs_service"):
            name, cluster = service.values["name"], "usher-dr-log" if "log_copy" in service.address else "usher-dr"
            # Terraform ignores later changes to the counts of usher's roles, but not of the follower.
            if name not in self.services or name == "follow":
                self.services[name] = {
                    "serviceName": name,
                    "clusterArn": f"cluster/{cluster}",
                    "taskDefinition": f"{cluster}-{name}",
                    "networkConfiguration": {},
                }
                self._update(name, {"desiredCount": service.values["desired_count"]})

    def _update(self, name: str, changes: Document) -> None:
        service = self.services[name]
        service |= {key: changes[key] for key in ("taskDefinition", "desiredCount") if key in changes}
        if name in LONG_RUNNING_ROLES or name == "follow":
            if name in self.processes:
                self.processes.pop(name).kill()
            if service["desiredCount"]:
                self._start(name, service["taskDefinition"])

    def _start(self, role: str, definition: str, override: Document | None = None) -> None:
        network = self.primary if role == "follow" else self.standby
        assert network
        copy = self.folder / "efs" if role in ("follow", "restore") else None
        container = self.definitions[definition]["containerDefinitions"][0] | (override or {})
        self.processes[role] = network.start(role, container, copy)

    def _describe(self, name: str) -> Document:
        is_running = name in self.processes and self.processes[name].child.poll() is None
        state = "IN_PROGRESS" if is_running else "FAILED"
        if is_running and name in LONG_RUNNING_ROLES and self.standby and self.standby.is_healthy(name):
            state = "COMPLETED"
        deployment = {"taskDefinition": self.services[name]["taskDefinition"], "rolloutState": state}
        return self.services[name] | {"runningCount": int(is_running), "pendingCount": 0, "deployments": [deployment]}


class Handler(BaseHTTPRequestHandler):
    """Serves the ECS and CloudFront APIs, and calls from the fake `terraform`."""

    server: ControlPlane

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        action = self.headers.get("X-Amz-Target", "").rpartition(".")[2]
        if f"/{self.server.primary.region}/" in self.headers.get("Authorization", ""):
            if self.server.primary_roles:
                self._respond(f"primary {action}", json.dumps(self.server.primary_ecs(action, json.loads(body))))
        elif action:
            request = json.loads(body)
            call = " ".join([action, request.get("service") or request.get("taskDefinition", "").partition(":")[0]])
            self._respond(call, json.dumps(self.server.ecs(action, request)))
        else:
            self._respond(f"terraform {self.path[1:]}", json.dumps(self.server.terraform(self.path[1:])))

    def do_GET(self) -> None:
        items = "".join(f"<CNAME>{alias}</CNAME>" for alias in self.server.aliases)
        config = f"<DistributionConfig><Aliases><Items>{items}</Items></Aliases></DistributionConfig>"
        self._respond("GetDistributionConfig", config)

    def do_PUT(self) -> None:
        self.server.aliases += re.findall(r"/associate-alias\?Alias=(.+)", self.path)
        self._respond("AssociateAlias", "")

    def _respond(self, call: str, body: str) -> None:
        self.server.calls.append(call)
        self.server.after_call(call)
        self.send_response(200)
        self.end_headers()
        self.wfile.write(body.encode())

    def log_message(self, *_: object) -> None:
        """Logs nothing."""
