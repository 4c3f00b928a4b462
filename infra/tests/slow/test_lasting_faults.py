"""Faults that take minutes to raise their alarm, or that would disturb the other tests of a shared deployment."""

import re
import time
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest
from blake3 import blake3
from conftest import reset

from alerting import Signals
from applied import root
from deployment import Deployment
from processes import until
from servers import Postgres, Stack
from visitors import Openings, Visitor, request

# A stall is five minutes without admissions. The extra minute allows for usher counting them in ten-second buckets.
STALL_TIMEOUT_S = 360
BROKER_HANG_S = 2
COMMAND_RATE = 'sum(rate(usher_http_request_seconds_count{method="PUT"}[5m]))'


@pytest.fixture(scope="module")
def cleanup() -> Iterator[ExitStack]:
    with ExitStack() as stack:
        yield stack


@pytest.fixture(scope="module")
def kafka(cleanup: ExitStack, tmp_path_factory: pytest.TempPathFactory) -> Stack:
    return Stack(cleanup, tmp_path_factory.mktemp("kafka"))


@pytest.fixture(scope="module")
def prod(moto: str, cleanup: ExitStack, kafka: Stack, tmp_path_factory: pytest.TempPathFactory) -> Deployment:
    reset(moto)
    postgres = Postgres(cleanup, root("prod").database()["engine_version"])
    deployment = Deployment(cleanup, root("prod"), postgres, kafka.brokers, tmp_path_factory.mktemp("prod"))
    deployment.extra_settings["USHER_WEBHOOKS__REFUSALS"] = "1"
    deployment.start_all()
    return deployment


@pytest.fixture(scope="module")
def signals(prod: Deployment) -> Signals:
    return Signals(prod)


def join_at_once(opening: str, visitors: int) -> Counter[int]:
    """Counts the statuses of joins on 32 connections."""
    with ThreadPoolExecutor(32) as pool:
        return Counter(pool.map(lambda _: Visitor(opening).join().status, range(visitors)))


def test_the_latency_alert_fires_for_a_hanging_broker_but_not_for_a_query_that_waits_for_a_view(
    kafka: Stack, signals: Signals, openings: Openings
) -> None:
    """Must run first, because the alert's five-minute window would include the requests of earlier tests."""
    opening = openings.schedule(opens_in_s=600)
    assert join_at_once(opening, 10) == {201: 10}
    assert request("GET", f"{opening}?after={openings.listed(opening)['as_of']}000").status == 503
    until(lambda: Visitor(opening).join().json() and signals.query(f"{COMMAND_RATE} > 0"), "commands in Prometheus")
    assert not signals.is_alerting("AnswersSlow")

    def is_alerting_after_a_hang() -> bool:
        with ThreadPoolExecutor(1) as pool, kafka.hang():
            pool.submit(join_at_once, opening, 32)
            time.sleep(BROKER_HANG_S)
        return signals.is_alerting("AnswersSlow")

    until(is_alerting_after_a_hang, "the alert")


def test_five_minutes_after_the_writer_dies_only_queues_that_could_admit_someone_count_as_stalled(
    prod: Deployment, signals: Signals, openings: Openings
) -> None:
    patient: dict[str, Any] = {"opens_in_s": -60, "enter_within_s": 600, "away_after_s": 3600}
    openings.join(openings.schedule(**patient, capacity=1), 2, admitted=1, waiting=1)
    few_seats = openings.schedule(**patient, seats=1, only_while_seats_last=True)
    openings.join(few_seats, 2, admitted=1, waiting=1)
    sold_out = openings.schedule(**patient, seats=1, only_while_seats_last=True)
    Visitor(sold_out).buy("S0")
    openings.join(sold_out, 1, waiting=1)
    declined = Visitor(openings.schedule(**patient, only_while_seats_last=True))
    declined.enter()
    request("DELETE", f"{declined.ticket}/admission", key=declined.secret).json()
    openings.join(declined.opening, 0, waiting=1)
    abandoned = openings.schedule(opens_in_s=-60, enter_within_s=600, away_after_s=30, capacity=1)
    openings.join(abandoned, 3, admitted=1, waiting=2)
    openings.join(abandoned, 0, away=2)
    [visitors] = [it for key, it in signals.ahead(EXPECTED='{"default": 0}').metrics.items() if "Visitors" in key]
    assert visitors == 2 + 2 + 1 + 1 + 1

    # Each of these openings would admit its second visitor after a minute, but the writer is killed first.
    slow = [
        openings.schedule(**patient, admissions_per_minute=1, only_while_seats_last=it) for it in (False, False, True)
    ]
    for opening in slow:
        openings.join(opening, 3, admitted=1, waiting=2)
    openings.command("POST", f"{slow[0]}/drain")
    assert not signals.is_alerting("UsherIsAway")
    prod.processes["command"].kill()
    signals.expect("UsherIsAway")

    def are_all_idle() -> bool:
        return not any(it["rate"]["admitted_in_last_5_min"] for it in openings.all_listed().values())

    until(are_all_idle, "five minutes without admissions", STALL_TIMEOUT_S, interval_s=5)
    assert [it for key, it in signals.ahead().metrics.items() if "LinesThatStandStill" in key] == [len(slow)]
    assert signals.alarms() == {"line-stands-still"}
    prod.start("command")
    until(lambda: not signals.alarms(), "admissions to resume", interval_s=1)


def test_a_blocked_view_is_stalled_after_a_minute_and_behind_after_10000_records_but_an_idle_one_is_neither(
    prod: Deployment, signals: Signals, openings: Openings
) -> None:
    opening = openings.schedule(opens_in_s=-60)
    with prod.postgres.connect("rdsadmin") as superuser:
        superuser.run("BEGIN; LOCK TABLE holds IN EXCLUSIVE MODE")
        Visitor(opening).buy("S1")
        signals.wait_for("usher_projection_still_seconds > 20")
        assert signals.alarms() == set() and not signals.is_alerting("ViewStandsStill"), "a brief stall must not alarm"
        signals.expect("ViewStandsStill", "projection-stalled")
        assert len(signals.query("usher_projection_still_seconds > 60")) == 1
        assert not signals.is_alerting("ViewBehind"), "a small lag must not raise ViewBehind"
        assert join_at_once(opening, 10_001) == {201: 10_001}
        signals.expect("ViewBehind", "projection-stalled")
    signals.expect_end("ViewStandsStill")
    signals.expect_end("ViewBehind")


def test_a_receivers_first_dead_letter_raises_an_alarm_until_it_is_resent(
    prod: Deployment, signals: Signals, openings: Openings
) -> None:
    opening = openings.schedule(opens_in_s=-60)
    assert not signals.is_alerting("WebhooksDead") and not signals.is_alerting("WebhookReceiverGone")
    prod.shop.status = 410
    Visitor(opening).hold("S1")[1].json()
    signals.wait_for("usher_webhooks_recently_dead == 1")
    signals.expect("WebhooksDead", "webhooks-dead")
    assert signals.is_alerting("WebhookReceiverGone")
    prod.shop.status = 200
    openings.command("POST", f"{opening}/webhooks/shop/redrive")
    until(lambda: not signals.alarms(), "the alarm to end", interval_s=1)


def test_refusals_raise_the_log_endangered_alert_only_if_the_topic_may_delete_records(
    prod: Deployment, kafka: Stack, signals: Signals, openings: Openings
) -> None:
    opening = openings.schedule(opens_in_s=-60)

    def is_alerting_after_a_join(url: str) -> bool:
        Visitor(url).join()
        return signals.is_alerting("LogEndangered")

    until(
        lambda: (
            is_alerting_after_a_join(f"{opening}-unknown") or signals.query("increase(usher_problems_total[1m]) > 10")
        ),
        "refusals",
    )
    assert not signals.is_alerting("LogEndangered") and not signals.is_alerting("Errors")
    kafka.call("kafka", "ConfigCommand", "--alter", "--topic=usher-log", "--add-config=retention.ms=86400000")
    until(lambda: is_alerting_after_a_join(opening), "the alert")
    prod.run("migrate", "migrate", "--repair")
    until(lambda: Visitor(opening).join().status == 201, "joins to succeed after the repair")


def test_postgres_alerts_when_most_connections_are_in_use(prod: Deployment, signals: Signals) -> None:
    assert not signals.is_alerting("PostgresFull")
    with ExitStack() as connections:
        superuser = connections.enter_context(prod.postgres.connect("rdsadmin"))
        while superuser.run("SELECT sum(numbackends) < 90 FROM pg_stat_database") == [[True]]:
            connections.enter_context(prod.postgres.connect("rdsadmin"))
        signals.expect("PostgresFull")
    signals.expect_end("PostgresFull")


def test_a_full_mailbox_alerts_but_a_full_queue_does_not(
    prod: Deployment, signals: Signals, openings: Openings
) -> None:
    assert join_at_once(openings.schedule(opens_in_s=600, max_tickets=1), 1_200) == {201: 1, 409: 1_199}
    signals.wait_for('usher_problems_total{type="full"} == 1199')
    assert not signals.is_alerting("CommandsRefused")
    prod.processes["command"].kill()
    prod.extra_settings["USHER_WRITER__MAILBOX"] = "1"
    prod.start("command")
    opening = prod.url + "/v1/openings/unknown"
    until(lambda: Visitor(opening).join().status == 404, "a writer")
    opening = openings.schedule(opens_in_s=600)
    until(lambda: join_at_once(opening, 500) and signals.is_alerting("CommandsRefused"), "the alert")


def forge_hold(log: Path, seat: str, taken_seat: str) -> None:
    """Rewrites the hold of `seat` in a log file, and corrects the frames' checksums (see docs/reference/log.md)."""
    held = rb'("type":"SeatsHeld"[^}]*"seats":\[")' + seat.encode() + b'"'
    data = bytearray(re.sub(held, rb"\g<1>" + taken_seat.encode() + b'"', log.read_bytes()))
    start = data.index(b"ushr")
    while start < len(data):
        end = start + 40 + int.from_bytes(data[start + 4 : start + 8])
        data[start + 8 : start + 16] = blake3(bytes(data[start + 16 : end])).digest(8)
        start = end
    log.write_bytes(data)


def test_a_seat_with_two_holders_raises_the_audit_alert_but_a_refused_hold_does_not(
    prod: Deployment, signals: Signals, openings: Openings, tmp_path: Path
) -> None:
    opening = openings.schedule(opens_in_s=-60)
    assert [Visitor(opening).hold(seat)[1].status for seat in ("S0", "S0", "S9")] == [201, 409, 201]
    log = tmp_path / "forged.usher"
    prod.run("follow", "log", "copy", "--from=kafka", f"--to={log}")
    signals.wait_for("sum(usher_audit_lag) == 0")
    assert not signals.is_alerting("RuleBroken")
    forge_hold(log, "S9", taken_seat="S0")
    prod.processes["watch"].kill()
    prod.start("watch", prod.containers["watch"] | {"command": ["audit", "watch", f"--log={log}"]})
    signals.wait_for('usher_rules_broken_total{rule="seats"} == 1')
    assert signals.is_alerting("RuleBroken")
