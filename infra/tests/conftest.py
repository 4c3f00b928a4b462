"""Shared fixtures: a local moto server that mocks AWS, with fake credentials, and a local Postgres."""

import os
import sys
import urllib.request
from collections.abc import Iterator
from contextlib import ExitStack

import pytest

from applied import root
from processes import Process, free_port, is_listening
from servers import Postgres
from workspace import INFRA, OFFLINE

EX_UNAVAILABLE = 69

# Before any client is created: nothing leaves this machine, not even a request for credentials.
os.environ.update(OFFLINE, AWS_DEFAULT_REGION="eu-central-1", AWS_ENDPOINT_URL=f"http://127.0.0.1:{free_port()}")


@pytest.fixture(scope="session")
def moto(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """Starts moto, and yields its URL."""
    url = os.environ["AWS_ENDPOINT_URL"]
    port = url.rpartition(":")[2]
    with ExitStack() as cleanup:
        command = [sys.executable, str(INFRA / "tests/run_moto.py"), "-H", "127.0.0.1", "-p", port]
        server = Process(cleanup, tmp_path_factory.mktemp("moto") / "log", command)
        server.until(lambda: is_listening(int(port)), "moto")
        yield url


def reset(moto: str) -> str:
    urllib.request.urlopen(urllib.request.Request(f"{moto}/moto-api/reset", method="POST"), timeout=30)
    return moto


@pytest.fixture
def aws(moto: str) -> str:
    """Resets moto to an empty account, and returns its URL."""
    return reset(moto)


@pytest.fixture(scope="session")
def postgres() -> Iterator[Postgres]:
    with ExitStack() as cleanup:
        server = Postgres(cleanup, root("prod").one("aws_db_instance")["engine_version"])
        server.configure(root("prod"))
        yield server


def pytest_sessionfinish(session: pytest.Session) -> None:
    """Exits with EX_UNAVAILABLE if tests were skipped, so that infra/check does not report success."""
    reporter = session.config.pluginmanager.get_plugin("terminalreporter")
    if session.exitstatus == 0 and reporter and reporter.stats.get("skipped"):
        session.exitstatus = EX_UNAVAILABLE
