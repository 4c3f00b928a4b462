"""A real fault raises its alarm, and similar healthy states do not. Faults that take minutes are in tests/slow."""

from alerting import Signals
from deployment import Deployment
from processes import until
from visitors import Openings, Visitor, request


def test_visitors_in_a_lobby_or_a_paused_queue_raise_no_stall_alarm(signals: Signals, openings: Openings) -> None:
    """These openings have admitted nobody, so only their state (scheduled or paused) keeps the stall alarm off."""
    openings.join(openings.schedule(opens_in_s=600), 2, lobby=2)
    paused = openings.schedule(opens_in_s=-60)
    until(lambda: openings.listed(paused)["state"] == "open", "the opening to open")
    assert signals.alarms() == set(), "an empty queue must raise no alarm"
    openings.command("POST", f"{paused}/pause")
    openings.join(paused, 2, waiting=2)
    assert signals.alarms() == set()


def test_an_undrawn_lobby_is_a_stall_and_its_beacon_is_overdue_after_ten_minutes(
    signals: Signals, openings: Openings
) -> None:
    """No beacon relay is configured, so the draw waits for ever."""
    opening = openings.schedule(opens_in_s=3, has_beacon=True)
    Visitor(opening).join().json()
    until(lambda: openings.listed(opening)["state"] == "drawing", "the draw")
    assert signals.alarms() == {"line-stands-still"}
    assert not signals.is_alerting("DrawWaits"), "DrawWaits must not fire before the beacon round is overdue"
    openings.schedule(opens_in_s=-700, has_beacon=True)
    signals.expect("DrawWaits", "line-stands-still")
    openings.close_all()
    signals.expect_end("DrawWaits")


def test_a_stopped_projection_raises_an_alarm_and_fails_the_health_check_until_it_resumes(
    prod: Deployment, signals: Signals, openings: Openings
) -> None:
    opening = openings.schedule(opens_in_s=-60)
    visitor = Visitor(opening)
    visitor.buy("S1")
    assert signals.alarms() == set() and not signals.is_alerting("ProjectionStopped") and prod.is_healthy("projector")
    with prod.postgres.connect("rdsadmin") as superuser:
        superuser.run("ALTER TABLE holds ADD CONSTRAINT fault CHECK (seats::text NOT LIKE '%S2%') NOT VALID")
        Visitor(opening).buy("S2")
        signals.expect("ProjectionStopped", "projection-stopped")
        until(lambda: not prod.is_healthy("projector"), "the health check to fail")
        # The alarm is raised before the halt is stored, and `resume` does nothing until then.
        until(lambda: "an operator must resume it" in prod.processes["projector"].log.read_text(), "the stored halt")
        superuser.run("ALTER TABLE holds DROP CONSTRAINT fault")
    partition = request("GET", opening).json()["as_of"].partition(".")[0]
    prod.run("projector", "projector", "resume", "--projection=booking", f"--partition={partition}", "--by=test")
    signals.expect_end("ProjectionStopped")
    until(lambda: prod.is_healthy("projector"), "the health check to pass")


def test_a_webhook_backlog_raises_an_alarm_once_it_is_ten_minutes_old(
    prod: Deployment, signals: Signals, openings: Openings
) -> None:
    prod.shop.status = 503
    Visitor(openings.schedule(opens_in_s=-60)).buy("S1")
    signals.wait_for("usher_webhooks_pending > 0")
    assert signals.alarms() == set() and not signals.is_alerting("WebhooksFailing"), "a short outage must not alarm"
    with prod.postgres.connect("rdsadmin") as superuser:
        superuser.run("UPDATE usher_webhooks.messages SET since = since - 600 * 1000")
    signals.expect("WebhooksFailing", "webhooks-failing")
    prod.shop.status = 200
    signals.expect_end("WebhooksFailing")


def test_redis_alerts_above_80_percent_of_its_memory(prod: Deployment, signals: Signals) -> None:
    """The alert divides used memory by `maxmemory`, like the AWS alarm on DatabaseMemoryUsagePercentage."""
    used = int(float(signals.query("redis_memory_used_bytes")[0]["value"][1]))
    # Add 64 MiB of data, so that usher's own writes during the test barely change the ratio.
    prod.redis.call("SETRANGE", "ballast", str(2**26), "x")
    signals.wait_for(f"redis_memory_used_bytes > {used + 2**25}")
    used = int(float(signals.query("redis_memory_used_bytes")[0]["value"][1]))
    for share, is_alerting in ((0.75, False), (0.85, True)):
        prod.redis.call("CONFIG", "SET", "maxmemory", str(int(used / share)))
        signals.wait_for(f"redis_memory_max_bytes == {int(used / share)}")
        assert signals.is_alerting("RedisFull") == is_alerting
    prod.redis.call("DEL", "ballast")
    prod.redis.call("CONFIG", "SET", "maxmemory", "1gb")
