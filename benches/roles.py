"""usher's roles as processes, for the benchmarks that run through `compose/stack run`."""

import base64
import json
import os
import secrets
import socket
import subprocess
import sys
import time
from collections.abc import Callable, Iterable, Mapping
from contextlib import nullcontext, suppress
from pathlib import Path
from urllib.request import urlopen

PATIENCE_S = 600
READY_WITHIN_S = 120
OPERATOR_KEY = secrets.token_hex(20)


def secret_text(secret: bytes) -> str:
    return base64.urlsafe_b64encode(secret).decode().rstrip("=")


def settings() -> dict[str, str]:
    """The stack's settings with new keys, and without the benchmarks' variables, which usher would reject."""
    if "USHER_STACK" not in os.environ:
        sys.exit("run this through `compose/stack run --`")
    env = {name: value for name, value in os.environ.items() if not name.startswith("USHER_BENCH")}
    for ring in ("USHER_DRAW__KEYS", "USHER_PASS__KEYS"):
        env[ring] = f'[{{id = "a", secret = "{secret_text(secrets.token_bytes(32))}"}}]'
    return env | {"USHER_AUTH__OPERATOR_KEY": OPERATOR_KEY}


def wait_until(condition: Callable[[], bool], what: str, within_s: float = PATIENCE_S) -> None:
    deadline = time.monotonic() + within_s
    while time.monotonic() < deadline:
        with suppress(OSError):
            if condition():
                return
        time.sleep(0.05)
    sys.exit(f"gave up waiting for {what}")


def write_figures(figures: Iterable[Mapping[str, object]]) -> None:
    """Writes them as benches/run reads them."""
    path = os.environ.get("USHER_BENCH_RESULTS")
    with Path(path).open("a") if path else nullcontext(sys.stdout) as results:
        results.writelines(f"{json.dumps(figure)}\n" for figure in figures)


class Role:
    """A running usher process."""

    def __init__(self, binary: str, name: str, env: dict[str, str], data: str) -> None:
        with socket.create_server(("127.0.0.1", 0)) as probe:
            self.port: int = probe.getsockname()[1]
        self.name, self.url = name, f"http://127.0.0.1:{self.port}"
        own = {"USHER_HTTP__LISTEN": f"127.0.0.1:{self.port}", "USHER_DATA__DIR": data}
        self.process = subprocess.Popen([binary, name], env=env | own)
        self.proc = Path(f"/proc/{self.process.pid}")

    def wait_until_ready(self) -> None:
        def is_ready() -> bool:
            if self.process.poll() is not None:
                sys.exit(f"usher {self.name} has ended")
            with urlopen(f"{self.url}/health/ready", timeout=5):
                return True

        wait_until(is_ready, f"{self.name} to be ready", READY_WITHIN_S)

    def cpu_s(self) -> float:
        fields = (self.proc / "stat").read_text().rpartition(")")[2].split()
        return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")

    def peak_memory_mb(self) -> float:
        return int((self.proc / "status").read_text().partition("VmHWM:")[2].split()[0]) * 1_024 / 1e6

    def threads(self) -> int:
        return len(list((self.proc / "task").iterdir()))
