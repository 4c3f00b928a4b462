"""Reserves load balancer capacity units (LCUs) for a large opening, whose crowd arrives faster than AWS scales."""

import logging
import math
import os
from datetime import timedelta

import boto3

# AWS fulfils most reservations within minutes, but may take hours.
LEAD_TIME = timedelta(hours=3)
# An LCU is a gigabyte an hour, which is about what this many waiting visitors receive (docs/operate/aws/costs.md).
VISITORS_PER_LCU = 1000
# AWS accepts no smaller reservation.
MIN_LCUS = 100

log = logging.getLogger()


def reserve(visitors: int, *, may_release: bool) -> None:
    """Raises the load balancer's reserved capacity to what `visitors` need, or releases it if they need none.

    It never shrinks in steps, because AWS allows only two decreases a day.
    """
    max_lcus = int(os.environ.get("MAX_RESERVED_LCUS", "0"))
    if not max_lcus:
        return
    balancers, arn = boto3.client("elbv2"), os.environ["LOAD_BALANCER"]
    current = balancers.describe_capacity_reservation(LoadBalancerArn=arn)
    states = {zone["State"]["Code"] for zone in current.get("CapacityReservationState", [])}
    if states & {"pending", "rebalancing"}:
        return
    reserved = current.get("MinimumLoadBalancerCapacity", {}).get("CapacityUnits", 0)
    wanted = min(math.ceil(visitors / VISITORS_PER_LCU), max_lcus)
    if wanted >= MIN_LCUS:
        if wanted > reserved or "failed" in states:
            balancers.modify_capacity_reservation(
                LoadBalancerArn=arn, MinimumLoadBalancerCapacity={"CapacityUnits": wanted}
            )
            log.info("reserving %s LCUs instead of %s", wanted, reserved)
        if "failed" in states:
            raise RuntimeError(f"AWS could not reserve {reserved} LCUs, so they were requested again")
    elif reserved and may_release and current.get("DecreaseRequestsRemaining") != 0:
        balancers.modify_capacity_reservation(LoadBalancerArn=arn, ResetCapacityReservation=True)
        log.info("releasing %s LCUs", reserved)
