"""The `ahead` function scales for the openings that a real usher lists."""

import urllib.request
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from typing import Any
from unittest import mock

import ahead
import boto3
import pytest
from botocore.stub import Stubber

from alerting import Signals
from lambdas import session
from processes import free_port, until
from visitors import Openings, in_seconds

IDLE, MILLION = {"command": 2, "query": 2}, {"command": 4, "query": 20}
EXPECT_A_MILLION = '{"default": 1000000}'


def minimums() -> dict[str, int]:
    targets = boto3.client("application-autoscaling").describe_scalable_targets(ServiceNamespace="ecs")
    return {it["ResourceId"].rpartition("/")[2]: it["MinCapacity"] for it in targets["ScalableTargets"]}


def set_minimums(counts: dict[str, int]) -> None:
    for role, count in counts.items():
        boto3.client("application-autoscaling").register_scalable_target(
            ServiceNamespace="ecs",
            ResourceId=f"service/usher-prod/{role}",
            ScalableDimension="ecs:service:DesiredCount",
            MinCapacity=count,
        )


def phase(starts_in_s: float) -> dict[str, Any]:
    return {"phases": [{"starts_at": in_seconds(starts_in_s), "join": "anyone"}]}


def later(minutes: int) -> Any:
    """Advances the function's clock, but not usher's."""
    now = datetime.now(UTC) + timedelta(minutes=minutes)
    return mock.patch.object(ahead, "datetime", mock.Mock(wraps=datetime, min=datetime.min, now=lambda _: now))  # noqa: DTZ901


@pytest.fixture(autouse=True)
def _idle(signals: Signals) -> None:
    set_minimums(IDLE)
    parameter = signals.deployment.tf_state.one("aws_ssm_parameter")
    boto3.client("ssm").put_parameter(
        Name=parameter["name"], Value=parameter["insecure_value"], Type="String", Overwrite=True
    )


def test_services_scale_for_expected_visitors_from_15_minutes_before_an_opening_to_10_minutes_after(
    signals: Signals, openings: Openings
) -> None:
    openings.schedule("premiere", opens_in_s=30 * 60)
    for minutes, expected in ((14, 2), (16, 8), (39, 8), (41, 2)):
        with later(minutes):
            signals.ahead()
        assert minimums()["query"] == expected, f"wrong minimum for 400,000 visitors in {minutes} minutes"


def test_a_general_sale_is_scaled_ahead_and_keeps_its_instances_when_it_starts(
    signals: Signals, openings: Openings
) -> None:
    sale = openings.schedule(opens_in_s=-86400, **phase(600))
    assert signals.ahead(EXPECTED=EXPECT_A_MILLION).result == MILLION == minimums()
    openings.command("PATCH", f"{sale}/policy", phase(1))
    until(lambda: "next_phase_at" not in openings.listed(sale)["rules"], "the general sale")
    for minutes, expected in ((0, MILLION), (19, MILLION), (21, IDLE)):
        with later(minutes):
            assert signals.ahead(EXPECTED=EXPECT_A_MILLION).result == expected == minimums()


def test_services_scale_for_the_visitors_of_all_openings_and_rehearsals_up_to_the_instance_limit(
    signals: Signals, openings: Openings
) -> None:
    # The list has 100 openings a page, so the rehearsal is on the second.
    for number in range(100):
        openings.command("PUT", openings.add(f"a-{number}"), openings.draft(opens_in_s=86400))
    for opening in (openings.schedule("a-busy", opens_in_s=3600), openings.schedule("rehearsal-1", opens_in_s=3600)):
        openings.join(opening, 3, lobby=3)
    limits = (
        '{"command": {"least": 1, "most": 8, "visitors_each": 2}, "query": {"least": 1, "most": 5, "visitors_each": 1}}'
    )
    assert signals.ahead(LIMITS=limits).result == {"command": 3, "query": 5}


def test_an_outage_is_an_error_and_changes_nothing(signals: Signals) -> None:
    set_minimums(MILLION)
    with pytest.raises(OSError, match="refused"):
        signals.ahead(OPENINGS=f"http://127.0.0.1:{free_port()}/v1/openings")
    assert minimums() == MILLION


def test_each_request_has_a_unique_url_so_cloudfronts_cache_cannot_hide_an_outage(signals: Signals) -> None:
    with mock.patch.object(urllib.request, "urlopen", wraps=urllib.request.urlopen) as fetch:
        for _ in range(3):
            signals.ahead()
    assert len({call.args[0] for call in fetch.call_args_list}) == 3


def test_a_sleeping_environment_is_not_woken_even_by_an_opening(signals: Signals, openings: Openings) -> None:
    openings.schedule(opens_in_s=60)
    set_minimums({"command": 0, "query": 0})
    assert signals.ahead(EXPECTED=EXPECT_A_MILLION).result == {} and set(minimums().values()) == {0}


@pytest.fixture
def balancer(monkeypatch: pytest.MonkeyPatch) -> Iterator[Stubber]:
    """moto cannot reserve capacity, so a Stubber validates the requests and responses against AWS's API model."""
    client, create = session().client("elbv2"), session().client
    monkeypatch.setattr(session(), "client", lambda name: client if name == "elbv2" else create(name))
    with Stubber(client) as stubber:
        yield stubber
        stubber.assert_no_pending_responses()


def reservation(units: int, state: str = "provisioned", decreases: int = 2) -> dict[str, Any]:
    return {
        "MinimumLoadBalancerCapacity": {"CapacityUnits": units},
        "CapacityReservationState": [{"State": {"Code": state}}] if units else [],
        "DecreaseRequestsRemaining": decreases,
    }


def test_load_balancer_capacity_is_reserved_for_a_large_phase_and_released_afterwards(
    signals: Signals, openings: Openings, balancer: Stubber
) -> None:
    openings.schedule(opens_in_s=-86400, **phase(200 * 60))
    arn = {"LoadBalancerArn": signals.deployment.tf_state.one("aws_lb")["arn"]}
    release = {"ResetCapacityReservation": True}
    for minutes, visitors, before, change in (
        (19, 400_000, reservation(0), None),
        (21, 99_000, reservation(0), None),
        (21, 400_000, reservation(0), {"MinimumLoadBalancerCapacity": {"CapacityUnits": 400}}),
        (22, 900_000, reservation(400, "pending"), None),
        (23, 9_000_000, reservation(400), {"MinimumLoadBalancerCapacity": {"CapacityUnits": 2000}}),
        (209, 400_000, reservation(2000), None),
        (211, 400_000, reservation(400, decreases=0), None),
        (211, 400_000, reservation(400), release),
    ):
        balancer.add_response("describe_capacity_reservation", before, arn)
        if change:
            balancer.add_response("modify_capacity_reservation", {}, arn | change)
        with later(minutes):
            signals.ahead(EXPECTED=f'{{"default": {visitors}}}', MAX_RESERVED_LCUS="2000")
        balancer.assert_no_pending_responses()


def test_a_failed_reservation_is_an_error_but_the_services_are_still_scaled(
    signals: Signals, openings: Openings, balancer: Stubber
) -> None:
    openings.schedule(opens_in_s=60)
    balancer.add_response("describe_capacity_reservation", reservation(1000, "failed"))
    balancer.add_response("modify_capacity_reservation", {})
    with pytest.raises(RuntimeError, match="could not reserve 1000"):
        signals.ahead(EXPECTED=EXPECT_A_MILLION, MAX_RESERVED_LCUS="2000")
    assert minimums() == MILLION
