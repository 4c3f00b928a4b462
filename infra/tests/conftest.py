"""Shared fixtures: a local moto server that mocks AWS, with fake credentials, a local Postgres, and prod's roles."""

import os
import sys
import urllib.request
from collections.abc import Iterator
from contextlib import ExitStack

import pytest

import tasks
from alerting import Signals
from applied import prefetch, root
from deployment import Deployment
from processes import Process, free_port, is_listening
from servers import Postgres
from visitors import Openings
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


@pytest.fixture
def no_polling_delay(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(tasks, "POLL_INTERVAL_S", 0)


@pytest.fixture(scope="session")
def postgres() -> Iterator[Postgres]:
    with ExitStack() as cleanup:
        server = Postgres(cleanup, root("prod").database()["engine_version"])
        server.configure(root("prod"))
        yield server


@pytest.fixture(scope="session")
def prod(moto: str, postgres: Postgres, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Deployment]:
    """Runs prod's roles for all of tests/running. Those tests must not use `aws`, a fixture that deletes secrets."""
    reset(moto)
    with ExitStack() as cleanup:
        brokers, folder = os.environ["USHER_KAFKA__BROKERS"], tmp_path_factory.mktemp("prod")
        deployment = Deployment(cleanup, root("prod"), postgres, brokers, folder)
        deployment.start_all()
        yield deployment


@pytest.fixture(scope="session")
def signals(prod: Deployment) -> Signals:
    return Signals(prod)


@pytest.fixture
def openings(prod: Deployment) -> Iterator[Openings]:
    """Schedules openings in `prod`, and closes them after the test."""
    scheduled = Openings(prod.url)
    yield scheduled
    scheduled.close_all()


def pytest_collection_finish(session: pytest.Session) -> None:
    """Starts all roots' Terraform tests in parallel, slow ones first, because they dominate tests/plan's run time."""
    if len({it.path for it in session.items if it.path.parent.name == "plan"}) > 1:
        prefetch("prod", "dr", "dev", "account")


def pytest_sessionfinish(session: pytest.Session) -> None:
    """Exits with EX_UNAVAILABLE if tests were skipped, so that infra/check does not report success."""
    reporter = session.config.pluginmanager.get_plugin("terminalreporter")
    if session.exitstatus == 0 and reporter and reporter.stats.get("skipped"):
        session.exitstatus = EX_UNAVAILABLE
