"""Sends data to Datadog's HTTP API."""

import json
import os
import urllib.request

import boto3

URL = "https://{host}.{site}/api/v2/{path}"


def send(host: str, path: str, body: object) -> None:
    """Posts `body`, and raises if Datadog does not accept it."""
    key = boto3.client("secretsmanager").get_secret_value(SecretId=os.environ["DATADOG_KEY"])["SecretString"]
    url = URL.format(host=host, site=os.environ["DATADOG_SITE"], path=path)
    headers = {"Content-Type": "application/json", "DD-API-KEY": key}
    request = urllib.request.Request(url, json.dumps(body).encode(), headers)  # noqa: S310, the scheme is fixed
    urllib.request.urlopen(request, timeout=10).close()  # noqa: S310
