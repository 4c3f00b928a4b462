"""Local servers, configured from what Terraform would create."""

import atexit
import fnmatch
import json
import os
import re
import shutil
import signal
import subprocess
import tempfile
import threading
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from email.message import Message
from functools import cache
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

from pg8000.native import Connection, literal

from applied import Root
from processes import Process, free_port, is_listening
from workspace import INFRA

# Postgres refuses to run as root.
UNPRIVILEGED: dict[str, Any] = {"user": "nobody"} if os.geteuid() == 0 else {}


@cache
def install_postgres(version: str) -> Path:
    """Returns the directory of this Postgres version's programs. Installs a temporary copy if Debian's are missing."""
    debian = Path(f"/usr/lib/postgresql/{version}/bin")
    if debian.exists():
        return debian
    assert shutil.which("micromamba"), f"install Debian's postgresql-{version}, or micromamba"
    # Install into a temporary directory, because the `nobody` user cannot read the current user's cache.
    home = Path(tempfile.mkdtemp(prefix="usher-postgres-programs-"))
    home.chmod(0o755)
    atexit.register(shutil.rmtree, home)
    create = ["micromamba", "create", "-qy", "-c", "conda-forge", "-p", f"{home}/conda", f"postgresql={version}"]
    subprocess.run(create, check=True, stdout=subprocess.DEVNULL)
    return home / "conda/bin"


class Postgres:
    """Postgres in the deployed major version.

    As on RDS, the admin is no superuser, `rds_iam` exists, and the certificate is not publicly trusted.
    """

    def __init__(self, cleanup: ExitStack, version: str, backup_of: Postgres | None = None) -> None:
        self.port, self.password = free_port(), os.urandom(16).hex()
        self.home = Path(cleanup.enter_context(tempfile.TemporaryDirectory(prefix="usher-postgres-")))
        if UNPRIVILEGED:
            shutil.chown(self.home, UNPRIVILEGED["user"])
        self.bin = install_postgres(version)
        if backup_of:
            self._run("pg_basebackup", "-Ddata", "-h127.0.0.1", f"-p{backup_of.port}", "-Urdsadmin", "-cfast", "-N")
        else:
            self._run("initdb", "-Ddata", "-Urdsadmin", "--encoding=UTF8", "--locale=C", "--no-sync")
            rules = ["all rdsadmin 127.0.0.1/32 trust", "replication rdsadmin 127.0.0.1/32 trust"]
            # Stands in for a valid IAM token.
            rules += ["all usher_analyst_iam 127.0.0.1/32 trust", "all all 127.0.0.1/32 scram-sha-256"]
            (self.home / "data/pg_hba.conf").write_text("".join(f"host {rule}\n" for rule in rules))
            self_signed = [
                "req",
                "-x509",
                "-newkey=rsa:2048",
                "-noenc",
                "-subj=/CN=rds",
                "-addext=subjectAltName=IP:127.0.0.1",
            ]
            self._run("/usr/bin/openssl", *self_signed, "-keyout=data/server.key", "-out=data/server.crt")
        self.authority = (self.home / "data/server.crt").as_uri()
        command = [f"{self.bin}/postgres", "-Ddata", f"-p{self.port}", "-h127.0.0.1", "-k", "", "-F", "-l"]
        self.process = Process(cleanup, self.home / "log", command, cwd=self.home, **UNPRIVILEGED)
        cleanup.callback(self.stop)
        self.process.until(lambda: "ready to accept connections" in self.process.log.read_text(), "Postgres")
        with self.connect("rdsadmin", database="postgres") as superuser:
            if not backup_of:
                superuser.run("CREATE ROLE rds_iam")
                superuser.run("CREATE ROLE rds_superuser ADMIN rdsadmin")
                superuser.run("CREATE ROLE postgres LOGIN CREATEROLE CREATEDB IN ROLE rds_superuser")
                superuser.run("GRANT rds_iam TO rds_superuser WITH ADMIN OPTION")
                superuser.run("CREATE DATABASE usher OWNER postgres")
            superuser.run(f"ALTER ROLE postgres PASSWORD {literal(self.password)}")

    def configure(self, tf_state: Root) -> None:
        """Applies the parameter group, except for the parameters that only RDS has."""
        with self.connect("rdsadmin") as superuser:
            for parameter in tf_state.one("aws_db_parameter_group")["parameter"]:
                if not parameter["name"].startswith("rds."):
                    superuser.run(f"ALTER SYSTEM SET {parameter['name']} = {literal(parameter['value'])}")
            superuser.run("SELECT pg_reload_conf()")

    def connect(self, user: str, password: str | None = None, database: str = "usher") -> Connection:
        return Connection(user, password=password, host="127.0.0.1", port=self.port, database=database)

    def stop(self) -> None:
        """Stops the server and its child processes immediately."""
        self.process.child.send_signal(signal.SIGQUIT)
        self.process.child.wait()

    def _run(self, program: str, *arguments: str) -> None:
        result = subprocess.run(
            [self.bin / program, *arguments], cwd=self.home, capture_output=True, check=False, **UNPRIVILEGED
        )
        assert result.returncode == 0, result.stderr


class Redis:
    """Redis with ElastiCache's parameters."""

    def __init__(self, cleanup: ExitStack, tf_state: Root, folder: Path) -> None:
        self.port = free_port()
        self.rights = {
            it.values["user_name"]: it.values["access_string"] for it in tf_state.all("aws_elasticache_user")
        }
        command = ["redis-server", "--bind", "127.0.0.1", "--port", str(self.port), "--save", "", "--maxmemory", "1gb"]
        for parameter in tf_state.one("aws_elasticache_parameter_group")["parameter"]:
            command += [f"--{parameter['name']}", parameter["value"]]
        Process(cleanup, folder / "redis.log", command, cwd=folder).until(lambda: is_listening(self.port), "Redis")

    def add_user(self, username: str, password: str) -> None:
        self.call("ACL", "SETUSER", username, "reset", f">{password}", *self.rights[username].split())

    def call(self, *command: str) -> None:
        subprocess.run(["redis-cli", "-e", "-p", str(self.port), *command], stdout=subprocess.DEVNULL, check=True)


class Stack:
    """A separate compose/stack instance, which provides one region's broker."""

    def __init__(self, cleanup: ExitStack, folder: Path) -> None:
        self.folder, self.environment = folder, os.environ | {"USHER_STACK_DIR": str(folder)}
        cleanup.callback(self.call, "down")
        self.call("up", "--only", "kafka")
        self.brokers = re.findall(r"BROKERS=(.+)", (folder / "env").read_text())[0]

    def call(self, *arguments: str) -> None:
        subprocess.run([INFRA.parent / "compose/stack", *arguments], env=self.environment, check=True)

    @contextmanager
    def hang(self) -> Iterator[None]:
        """Suspends the broker. Its connections stay open."""
        broker = int((self.folder / "kafka-1/pid").read_text().split()[0])
        os.kill(broker, signal.SIGSTOP)
        try:
            yield
        finally:
            os.kill(broker, signal.SIGCONT)


@dataclass(frozen=True)
class Delivery:
    """A POST request with a JSON body."""

    path: str
    headers: Message
    body: Any


class Receiver:
    """Another party's HTTP endpoint. It responds with `status`, and records the requests that it accepts."""

    def __init__(self, cleanup: ExitStack) -> None:
        self.status = 200
        self.accepted: list[Delivery] = []
        receiver = self

        class Handler(BaseHTTPRequestHandler):
            def do_POST(self) -> None:
                status, body = receiver.status, json.loads(self.rfile.read(int(self.headers["Content-Length"])))
                if status == 200:
                    receiver.accepted.append(Delivery(self.path, self.headers, body))
                self.send_response(status)
                self.end_headers()

            def log_message(self, *_: object) -> None:
                """Logs nothing."""

        server = cleanup.enter_context(ThreadingHTTPServer(("127.0.0.1", 0), Handler))
        threading.Thread(target=server.serve_forever, daemon=True).start()
        cleanup.callback(server.shutdown)
        self.url = f"http://127.0.0.1:{server.server_port}"


def load_balancer(cleanup: ExitStack, tf_state: Root, ports: dict[str, int], folder: Path) -> str:
    """Starts Caddy with the listener's rules, and returns its URL. `ports` are the services' local ports."""
    upstreams = {
        target["target_group_arn"]: ports[service.values["name"]]
        for service in tf_state.all("aws_ecs_service")
        for target in service.values["load_balancer"]
    }
    forwarded_for = "{http.request.header.X-Forwarded-For}"
    if tf_state.one("aws_lb")["xff_header_processing_mode"] != "preserve":
        forwarded_for += ", 198.51.100.7"  # CloudFront's address

    def handler(action: dict[str, Any]) -> str:
        if action["type"] == "fixed-response":
            return f"respond {action['fixed_response'][0]['status_code']}"
        upstream = upstreams[action["target_group_arn"]]
        return f'reverse_proxy 127.0.0.1:{upstream} {{\nheader_up X-Forwarded-For "{forwarded_for}"\n}}'

    matchers, handlers = [], []
    for rule in sorted((it.values for it in tf_state.all("aws_lb_listener_rule")), key=lambda it: it["priority"]):
        matchers.append(f"@rule{rule['priority']} {{")
        for condition in rule["condition"]:
            matchers += [f"method {' '.join(it['values'])}" for it in condition["http_request_method"]]
            for paths in condition["path_pattern"]:
                patterns = "|".join(f"^{fnmatch.translate(path)}" for path in paths["values"])
                matchers.append("path_regexp " + patterns.replace("\\Z", "$"))
        matchers.append("}")
        handlers.append(f"route @rule{rule['priority']} {{\n{handler(rule['action'][0])}\n}}")
    handlers.append(handler(tf_state.one("aws_lb_listener")["default_action"][0]))
    port = free_port()
    site = [f"http://:{port} {{", "bind 127.0.0.1", *matchers, "route {", *handlers, "}", "}"]
    (folder / "Caddyfile").write_text("\n".join(["{", "admin off", "}", *site]))
    environment = {"PATH": os.environ["PATH"], "HOME": str(folder)}
    caddy = Process(cleanup, folder / "caddy.log", ["caddy", "run"], cwd=folder, env=environment)
    caddy.until(lambda: is_listening(port), "Caddy")
    return f"http://127.0.0.1:{port}"
