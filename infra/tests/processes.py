"""Starting local processes, and waiting for them."""

import socket
import subprocess
import time
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path
from typing import Any

WITHIN_S = 120


def free_port() -> int:
    with socket.socket() as free:
        free.bind(("127.0.0.1", 0))
        return int(free.getsockname()[1])


def is_listening(port: int) -> bool:
    with socket.socket() as client:
        return client.connect_ex(("127.0.0.1", port)) == 0


def until(condition: Callable[[], object], what: str) -> None:
    deadline = time.monotonic() + WITHIN_S
    while not condition():
        assert time.monotonic() < deadline, f"timed out waiting for {what}"
        time.sleep(0.1)


class Process:
    """A process that logs to a file, and ends with `cleanup`."""

    def __init__(self, cleanup: ExitStack, log: Path, command: list[str], **options: Any) -> None:
        self.log = log
        with log.open("w") as output:
            self.child = subprocess.Popen(command, stdout=output, stderr=output, **options)
        cleanup.callback(self.kill)

    def kill(self) -> None:
        self.child.kill()
        self.child.wait()

    def until(self, condition: Callable[[], object], what: str) -> None:
        """Waits for the condition, and fails with the log if the process ends first."""

        def holds() -> object:
            assert self.child.poll() is None, self.log.read_text()
            return condition()

        until(holds, f"{what} (see {self.log})")
