"""Maintenance windows and rotations do not overlap, and dev's database runs during them in every time zone."""

import json
import re
from datetime import UTC, datetime, timedelta, timezone, tzinfo
from itertools import combinations
from types import SimpleNamespace
from zoneinfo import ZoneInfo

import pytest
import sleep

from applied import root

DAYS = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"]
WEEK = 7 * 24


def hours_of_window(window: str) -> set[int]:
    """The hours since Monday 00:00 of a weekly (ddd:hh:00-ddd:hh:00) or daily (hh:00-hh:30) window."""
    if daily := re.fullmatch(r"(\d\d):00-\1:30", window):
        return {24 * day + int(daily[1]) for day in range(7)}
    [(first_day, first, last_day, last)] = re.findall(r"^([a-z]{3}):(\d\d):00-([a-z]{3}):(\d\d):00$", window)
    start, end = 24 * DAYS.index(first_day) + int(first), 24 * DAYS.index(last_day) + int(last)
    return {(start + it) % WEEK for it in range((end - start) % WEEK)}


def database_jobs(name: str) -> dict[str, set[int]]:
    """The hours since Monday 00:00 UTC in which each job may need the database."""
    jobs = {it: hours_of_window(root(name).database()[it]) for it in ("backup_window", "maintenance_window")}
    for it in root(name).all("aws_secretsmanager_secret_rotation"):
        [rules] = it.values["rotation_rules"]
        [(hour, day)] = re.findall(r"^cron\(0 (\d+) \? \* ([A-Z]{3})(?:#1)? \*\)$", rules["schedule_expression"])
        hours = range(int(hour), int(hour) + int(rules["duration"].removesuffix("h")))
        assert hours[-1] < 24, "Secrets Manager refuses a window that extends into the next day"
        job = "admin rotation" if it.address.endswith(".admin") else "rotation"
        jobs.setdefault(job, set()).update(24 * DAYS.index(day.lower()) + one for one in hours)
    return jobs


@pytest.mark.parametrize(("name", "start"), [("dev", 6 * 24 + 22), ("prod", 24), ("dr", 24)])
def test_all_maintenance_is_within_the_chosen_four_hours_and_never_overlaps(name: str, start: int) -> None:
    jobs, chosen = database_jobs(name), {(start + it) % WEEK for it in range(4)}
    assert len(jobs) == 4 and not [pair for pair in combinations(jobs, 2) if jobs[pair[0]] & jobs[pair[1]]]
    del jobs["backup_window"]
    for it in root(name).all("aws_db_instance", "aws_elasticache_replication_group"):
        jobs[it.address] = hours_of_window(it.values["maintenance_window"])
    assert all(hours and hours <= chosen for hours in jobs.values()), jobs


class Dev:
    """Stands in for the AWS clients of the `sleep` function. The database takes 15 minutes to start or stop."""

    exceptions = SimpleNamespace(InvalidDBInstanceStateFault=RuntimeError)

    def __init__(self, now: datetime) -> None:
        self.now, self.is_awake, self.goal, self.busy_until = now, True, "available", now

    @property
    def status(self) -> str:
        return self.goal if self.now >= self.busy_until else "busy"

    def describe_db_instances(self, **_: object) -> object:
        return {"DBInstances": [{"DBInstanceStatus": self.status}]}

    def start_db_instance(self, **_: object) -> None:
        self.goal, self.busy_until = "available", self.now + timedelta(minutes=15)

    def stop_db_instance(self, **_: object) -> None:
        self.goal, self.busy_until = "stopped", self.now + timedelta(minutes=15)

    def describe_scalable_targets(self, **_: object) -> object:
        return {"ScalableTargets": []}

    def update_service(self, **request: object) -> None:
        self.is_awake = bool(request["desiredCount"])

    def describe_services(self, **_: object) -> object:
        return {"services": [{"desiredCount": int(self.is_awake)}]}


# Every offset that a time zone has in some season, and the weeks in which Europe's and America's clocks change.
ZONES: list[tuple[tzinfo, datetime]] = [
    *((timezone(timedelta(minutes=it)), datetime(2027, 1, 4, tzinfo=UTC)) for it in range(-12 * 60, 14 * 60 + 1, 15)),
    *((ZoneInfo("Europe/Berlin"), datetime(2027, *day, tzinfo=UTC)) for day in ((3, 24), (10, 27))),
    *((ZoneInfo("America/Los_Angeles"), datetime(2027, *day, tzinfo=UTC)) for day in ((3, 10), (11, 3))),
]


def test_devs_database_runs_for_every_job_and_working_day_in_every_time_zone(monkeypatch: pytest.MonkeyPatch) -> None:
    schedules = root("dev").by("name", "aws_scheduler_schedule")
    assert schedules["usher-dev-sleep-reconcile"]["schedule_expression"] == "rate(5 minutes)"
    assert json.loads(schedules["usher-dev-sleep-reconcile"]["target"][0]["input"]) == {"act": "reconcile"}
    for key, value in root("dev").function_settings("sleep").items():
        monkeypatch.setenv(key, value)
    needed = set().union(*database_jobs("dev").values())
    monkeypatch.setattr(sleep, "log", SimpleNamespace(info=lambda *_: None))
    for zone, start in ZONES:
        dev, stopped_minutes = Dev(start), 0
        monkeypatch.setattr(sleep, "boto3", SimpleNamespace(client=lambda _, dev=dev: dev))
        monkeypatch.setattr(sleep, "datetime", SimpleNamespace(now=lambda _, dev=dev: dev.now))
        for minute in range(0, 8 * 24 * 60, 5):
            dev.now = start + timedelta(minutes=minute)
            local = dev.now.astimezone(zone)
            # test_services.py checks that Terraform schedules these times.
            acts = {(20, 0): "sleep", (7, 30): "wake"} if local.weekday() < 5 else {}
            sleep.handler({"act": acts.get((local.hour, local.minute), "reconcile")}, None)
            is_working_time = local.weekday() < 5 and 8 <= local.hour < 20
            if is_working_time or 24 * dev.now.weekday() + dev.now.hour in needed:
                assert dev.status == "available", (zone, dev.now)
            stopped_minutes += 5 * (dev.status == "stopped")
        assert stopped_minutes > 70 * 60, "the database must still be stopped for most nights and the weekend"
