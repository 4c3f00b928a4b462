"""Checks that the manual's DuckDB query finds the API's bookings and revenue in the logs of all releases."""

import json
import os
import re
import subprocess
import sys
import tarfile
import tempfile
from pathlib import Path

import duckdb

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests" / "exports"))
from service import send, serving  # noqa: E402

BINARY = sys.argv[1]
PARTS = ["paid_online", "collected", "due", "never_collected", "revenue"]
QUERY = re.search(r"```sql\n(.*?)```", (ROOT / "docs/integrate/events.md").read_text(), re.DOTALL)[1]


def figures_in_api(opening):
    bookings = json.loads(send("GET", f"/v1/openings/{opening}/bookings?state=booked"))["bookings"]
    total = json.loads(send("GET", f"/v1/openings/{opening}/sales"))["total"]
    amounts = [sum(money["amount"] for money in total["takings"][part]["amount"]) for part in PARTS]
    return len(bookings), total["booked"], *amounts


def check(archive):
    """Checks that DuckDB and the API report the same figures for a release's data, and returns the revenue."""
    settings = {"USHER_DATA__DIR": str(Path("data").resolve()), "USHER_LOG__PARTITIONS": "4"}
    with tarfile.open(archive) as files:
        files.extractall(filter="data")
    with serving(BINARY, **settings), open("events.jsonl", "w+") as lines:
        subprocess.run([BINARY, "events", "--log", "data"], stdout=lines, stderr=subprocess.DEVNULL, check=True)
        lines.seek(0)
        expected = {name: figures_in_api(name) for name in {json.loads(line)["data"]["opening"] for line in lines}}
    found = dict.fromkeys(expected, (0,) * (2 + len(PARTS)))
    for opening, _, *figures in duckdb.sql(QUERY).fetchall():
        found[opening] = tuple(so_far + (more or 0) for so_far, more in zip(found[opening], figures, strict=True))
    assert found == expected, f"{archive}: DuckDB has {found}, the API {expected}"
    return sum(revenue for *_, revenue in found.values())


revenue = 0
for release in sorted((ROOT / "tests" / "released").glob("*/serve.tar.gz")):
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        revenue += check(release)
assert revenue > 0, "the logs have no priced booking"
