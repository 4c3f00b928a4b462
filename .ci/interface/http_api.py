"""Fails if a build's API would break a client or webhook receiver of the previous release, except as intended."""

import argparse
import gzip
import json
import sys
from pathlib import Path
from typing import Any

from key_access import Access, key_access, serving
from openapi_changes import breaking_changes

ROOT = Path(__file__).resolve().parents[2]

PREVIOUS_RELEASE = "f6213c77"
# Written by `curl URL/openapi.json | gzip`.
RELEASED_DESCRIPTION = f"tests/released/{PREVIOUS_RELEASE}/openapi.json.gz"
# Written by key_access.py.
RELEASED_ACCESS = f".ci/interface/access/{PREVIOUS_RELEASE}.json"
INTENDED_BREAKS = ".ci/interface/intended-breaks.txt"


def released_description() -> Any:
    return json.loads(gzip.decompress((ROOT / RELEASED_DESCRIPTION).read_bytes()))


def violations(released: Any, current: Any) -> set[str]:
    return {f"{change.place} {change.problem}" for change in breaking_changes(released, current)}


def lost_access(released: Access, current: Access) -> set[str]:
    return {
        f"{route} now refuses a key with the role `{role}`"
        for route, allowed in current.items()
        for role in released.get(route, "").split()
        if role not in allowed.split()
    }


def intended_breaks(text: str) -> set[str]:
    return {line for line in text.splitlines() if line and not line.startswith("#")}


def unexpected(found: set[str], intended: set[str]) -> list[str]:
    return sorted(found - intended) + [f"listed as intended, but not found: {it}" for it in sorted(intended - found)]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("usher", type=Path, help="a build with the default features")
    with serving(parser.parse_args().usher) as server:
        description = server.as_operator("GET /openapi.json")
        access = key_access(server, description)

    released_access = json.loads((ROOT / RELEASED_ACCESS).read_text())
    found = violations(released_description(), description) | lost_access(released_access, access)
    problems = unexpected(found, intended_breaks((ROOT / INTENDED_BREAKS).read_text()))
    if problems:
        print(*problems, sep="\n")
        print("\nKeep what was released, and add an optional field or a route.")
        print(f"If users gain from a break, list it in {INTENDED_BREAKS}, and give its upgrade step in CHANGELOG.md.")
    return int(bool(problems))


if __name__ == "__main__":
    sys.exit(main())
