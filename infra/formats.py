"""Compares the event formats of images, so that no instance is started on a log that it cannot read.

An instance stops at the first event of a newer format, and with it the sales of that partition
(docs/reference/formats.md).
"""

import json
import re
import urllib.request
from functools import cache
from typing import Any

import boto3
from botocore.config import Config

from rollout import ORDER, image_in, log_progress, services
from tasks import DeployError

# infra/Dockerfile sets this label. Images up to 0.4.0 lack it, and none of them has a newer format than one with it.
LABEL = "usher.event-format"
ECR_IMAGE = re.compile(r"(?P<account>\d+)\.dkr\.ecr\.(?P<region>[^.]+)\.[^/]+/(?P<repository>[^@]+)@(?P<digest>.+)")
MANIFEST_TYPES = [
    "application/vnd.docker.distribution.manifest.v2+json",
    "application/vnd.docker.distribution.manifest.list.v2+json",
    "application/vnd.oci.image.manifest.v1+json",
    "application/vnd.oci.image.index.v1+json",
]
# A failover reads labels in a region that may be down. The defaults would wait five minutes for it.
ECR_TIMEOUTS = Config(connect_timeout=5, read_timeout=10, retries={"max_attempts": 2})
CONSEQUENCE = "would stop at the first event that it cannot read, and so would sales (docs/reference/formats.md)"


class MissingImageError(DeployError):
    """The image is not in its repository."""


def check_older_format(ecs: Any, cluster: str, image: str, *, only_warn: bool) -> bool:
    """Whether the cluster may have written events that `image` cannot read. If so, raises or only warns."""
    deployed = deployed_images(ecs, services(ecs, cluster, *ORDER))
    if reason := why_unreadable(cluster, deployed, image):
        if not only_warn:
            raise DeployError(
                f"{reason}. Nothing was changed. Release a fixed image of the newer format, or add "
                "--allow-older-format if the log has no such event"
            )
        log_progress(f"WARNING: {reason}")
    return reason is not None


def why_unreadable(cluster: str, deployed: set[str], image: str, name: str = "this image") -> str | None:
    """The reason why `image` may be unable to read what the `deployed` images have written, or None if it can."""
    own, others = format_of(image), [_deployed_format(it) for it in deployed - {image}]
    newest = max((it for it in others if it is not None), default=None)
    if newest is None:
        if own is None and others:
            log_progress(f"WARNING: neither image states its event format. An older one {CONSEQUENCE}")
    elif own is None or own < newest:
        return f"{cluster} may have written events of format {newest}, but {_describe(own, name)}. It {CONSEQUENCE}"
    return None


def replica_of(image: str, region: str) -> str:
    """The address that ECR replicates the image to in `region`."""
    return re.sub(r"\.dkr\.ecr\.[^.]+\.", f".dkr.ecr.{region}.", image)


def can_roll_back(ecs: Any, cluster: str, image: str) -> bool:
    """Whether every image that ECS could go back to reads the events that `image` writes. Logs the reason if not."""
    own, found = format_of(image), services(ecs, cluster, *ORDER)
    for other in map(_deployed_format, deployed_images(ecs, found) - {image}):
        if other is None or (own is not None and other < own):
            log_progress(f"automatic rollback is off: {_describe(other, 'the previous image')}, and {_describe(own)}")
            return False
    # ECS goes back to the last deployment that completed, even if it no longer lists it after a failed release.
    for service in found:
        if not any(it.get("rolloutState") == "COMPLETED" for it in service["deployments"]):
            log_progress(f"automatic rollback is off: the last release of {service['serviceName']} did not complete")
            return False
    return True


@cache
def format_of(image: str) -> int | None:
    """The newest event format that the image reads and writes, or None if it has no label or is not in ECR."""
    if not (name := ECR_IMAGE.fullmatch(image)):
        return None
    ecr = boto3.client("ecr", region_name=name["region"], config=ECR_TIMEOUTS)
    repository = {"registryId": name["account"], "repositoryName": name["repository"]}

    def manifest_of(digest: str) -> Any:
        found = ecr.batch_get_image(**repository, imageIds=[{"imageDigest": digest}], acceptedMediaTypes=MANIFEST_TYPES)
        if not found["images"]:
            raise MissingImageError(f"{image} is not in its repository: push it, or check the digest")
        return json.loads(found["images"][0]["imageManifest"])

    manifest = manifest_of(name["digest"])
    # Docker may push an index, which lists the image beside its attestations.
    if runnable := [it for it in manifest.get("manifests", []) if it.get("platform", {}).get("os") == "linux"]:
        manifest = manifest_of(runnable[0]["digest"])
    try:
        url = ecr.get_download_url_for_layer(**repository, layerDigest=manifest["config"]["digest"])["downloadUrl"]
        with urllib.request.urlopen(url, timeout=30) as response:  # noqa: S310, the address comes from ECR
            label = (json.load(response)["config"].get("Labels") or {}).get(LABEL)
        return None if label is None else int(label)
    except (OSError, KeyError, ValueError) as error:
        raise DeployError(f"the label {LABEL} of {image} cannot be read: {error!r}") from error


def deployed_images(ecs: Any, found: list[Any]) -> set[str]:
    """The images of all deployments. A service has several during a release, and after one that failed."""
    return {image_in(ecs, it["taskDefinition"]) for service in found for it in service["deployments"]}


def _deployed_format(image: str) -> int | None:
    try:
        return format_of(image)
    except MissingImageError:
        # A deleted image must not block the release that replaces it.
        return None


def _describe(event_format: int | None, image: str = "this image") -> str:
    if event_format is None:
        return f"{image} does not state its event format (0.4.0 has format 4, and earlier releases older ones)"
    return f"{image} has format {event_format}"
