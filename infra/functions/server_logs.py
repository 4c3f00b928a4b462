"""Forwards a CloudWatch Logs subscription to Datadog. The subscription's name is the log's source, e.g. kafka."""

import base64
import gzip
import json
import os
from collections.abc import Mapping

import datadog

# Datadog's limit for one request.
BATCH = 1000


def handler(event: Mapping[str, Mapping[str, str]], _context: object) -> None:
    """Sends the event's log lines."""
    logs = json.loads(gzip.decompress(base64.b64decode(event["awslogs"]["data"])))
    if logs["messageType"] != "DATA_MESSAGE":
        return
    [source] = logs["subscriptionFilters"]
    tags = {"ddsource": source, "service": source, "ddtags": f"env:{os.environ['NAME']}", "hostname": logs["logStream"]}
    lines = [tags | {"timestamp": line["timestamp"], "message": line["message"]} for line in logs["logEvents"]]
    for start in range(0, len(lines), BATCH):
        datadog.send("http-intake.logs", "logs", lines[start : start + BATCH])
