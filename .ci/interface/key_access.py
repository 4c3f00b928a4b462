"""Prints the routes that each role of API key may call.

The API description calls every staff role `operator`, so this asks a running server.
"""

import argparse
import json
import os
import re
import secrets
import subprocess
import sys
import tempfile
import threading
import uuid
from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass
from http.client import HTTPConnection
from pathlib import Path
from typing import Any

from openapi_changes import operations, shape_of

TIMEOUT_S = 120
UNUSED_ID = str(uuid.uuid4())
# A malformed path could be refused before the key is checked. Other parameters accept a UUID.
PATH_VALUES = {"{ticket}": "1" * 64, "{refund}": f"{UNUSED_ID}.0", "{source}": "1" * 16}

# Each route's roles, separated by spaces.
Access = dict[str, str]


@dataclass(frozen=True)
class Server:
    address: str
    operator_key: str

    def send(self, route: str, key: str, body: Any = None) -> tuple[int, bytes]:
        method, path = route.split()
        headers = {"Authorization": f"Bearer {key}", "Content-Type": "application/json"}
        with closing(HTTPConnection(self.address, timeout=TIMEOUT_S)) as connection:
            connection.request(method, path, body and json.dumps(body), headers)
            response = connection.getresponse()
            return response.status, response.read()

    def as_operator(self, route: str, body: Any = None) -> Any:
        status, text = self.send(route, self.operator_key, body)
        if status >= 300:
            sys.exit(f"{route} got {status}: {text.decode()}")
        return json.loads(text)


@contextmanager
def serving(usher: Path) -> Iterator[Server]:
    key = secrets.token_hex(32)
    environment = {name: value for name, value in os.environ.items() if not name.startswith("USHER_")}
    environment["USHER_AUTH__OPERATOR_KEY"] = key

    with tempfile.TemporaryDirectory() as data:
        command = [str(usher.resolve()), "serve", "--listen", "127.0.0.1:0", "--data", data]
        with subprocess.Popen(command, env=environment, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as process:
            watchdog = threading.Timer(TIMEOUT_S, process.kill)
            watchdog.start()
            try:
                # The reference's address is printed once the server is ready.
                for line in process.stdout or []:
                    if address := re.search(r"http://(127\.0\.0\.1:\d+)/docs", line.decode()):
                        yield Server(address[1], key)
                        return
                sys.exit(f"`{' '.join(command)}` did not start: run it to see why")
            finally:
                watchdog.cancel()
                process.kill()


def key_access(server: Server, description: Any) -> Access:
    """The requests have no body and name nothing that exists, so they change nothing."""
    roles = sorted(shape_of(description["components"]["schemas"]["Role"], description).values or [])
    keys = {role: server.as_operator("POST /v1/keys", {"name": f"test-{role}", "role": role})["key"] for role in roles}

    access = {}
    for route, operation in sorted(operations(description, "paths").items()):
        if operation.get("security"):
            request = re.sub(r"\{\w+\}", lambda name: PATH_VALUES.get(name[0], UNUSED_ID), route)
            access[route] = " ".join(role for role in roles if server.send(request, keys[role])[0] not in (401, 403))
    return access


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("usher", type=Path)
    with serving(parser.parse_args().usher) as server:
        print(json.dumps(key_access(server, server.as_operator("GET /openapi.json")), indent=2))


if __name__ == "__main__":
    main()
