"""Invokes a Lambda function as Terraform configures it, and checks its calls to AWS against its policy."""

import contextlib
import importlib
import io
import json
import os
from dataclasses import dataclass
from functools import cache
from typing import Any
from unittest import mock

import boto3

from applied import Root
from iam import allows, principals

_actions: list[str] = []


@dataclass(frozen=True)
class Invocation:
    """What a function returned, and the metrics that CloudWatch would extract from its log."""

    result: Any
    metrics: dict[tuple[str, str, str], float]


@cache
def session() -> boto3.Session:
    """The boto3 session for the Lambda functions. It records the IAM action of each AWS call."""

    def record(model: Any, **_: object) -> None:
        _actions.append(f"{model.service_model.signing_name}:{model.name}")

    created = boto3.Session()
    created.events.register("before-parameter-build", record)
    return created


def invoke(tf_state: Root, name: str, event: object = None, **local: str) -> Invocation:
    """Invokes the Lambda whose name ends in `name`. Drops its Datadog variables, then sets those in `local`."""
    [function] = [it.values for it in tf_state.all("aws_lambda_function") if it.values["function_name"].endswith(name)]
    settings = {key: it for key, it in function["environment"][0]["variables"].items() if "DATADOG" not in key}
    module, _, handler = function["handler"].partition(".")
    _actions.clear()
    with (
        mock.patch.dict(os.environ, settings | local),
        mock.patch.object(boto3, "DEFAULT_SESSION", session()),
        contextlib.redirect_stdout(io.StringIO()) as log,
    ):
        result = getattr(importlib.import_module(module), handler)(event or {}, None)
    policy = principals(tf_state)[function["function_name"]]
    assert not [it for it in _actions if not allows(policy, it)], "the function called actions that its policy denies"
    metrics = {
        (directive["Namespace"], metric["Name"], json.dumps({key: line[key] for key in keys})): line[metric["Name"]]
        for line in map(json.loads, log.getvalue().splitlines())
        for directive in line["_aws"]["CloudWatchMetrics"]
        for keys in directive["Dimensions"]
        for metric in directive["Metrics"]
    }
    return Invocation(result, metrics)
