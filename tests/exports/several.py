"""An export of several openings has the rows of their single exports, and a failed one changes no file."""

import subprocess
import sys
from datetime import timedelta

from service import sell, serving

NAMES = ["gala", "premiere", "encore", "matinee", "preview"]


def export(out, *flags):
    command = [sys.argv[1], "export", "--log", folder / "data", "--format", "jsonl", "--out", folder / out, *flags]
    return subprocess.run(command, capture_output=True, text=True, check=False)


def rows(out):
    return sorted((file.name, line) for file in (folder / out).iterdir() for line in file.read_text().splitlines())


def exported(out, *flags):
    result = export(out, *flags)
    assert result.returncode == 0, result.stderr
    return rows(out)


def opening_flags(names):
    return [f"--opening={name}" for name in names]


def combined_rows(names):
    return sorted(row for name in names for row in rows_by_opening[name])


with serving(sys.argv[1], USHER_LOG__PARTITIONS="2") as folder:
    # The openings start in the future, so that no timer adds events between two exports.
    ends = {name: sell(name, timedelta(hours=12)) for name in NAMES}
    sell("load-test", timedelta(hours=12), rehearsal=True)
    partition = {name: end.split(".")[0] for name, end in ends.items()}
    assert len(set(partition.values())) == 2, partition
    rows_by_opening = {name: exported(name, *opening_flags([name])) for name in NAMES}
    assert exported("all", "--all") == combined_rows(NAMES), "--all must leave out the rehearsal"
    assert exported("rehearsal", "--opening=load-test")
    assert sum(name == "bookings_v1.jsonl" for name, _ in rows("all")) == 2 * len(NAMES)

    # Pick three openings that share a partition, and leave the last one out of the export.
    fullest_partition = max(partition.values(), key=list(partition.values()).count)
    first, second, last, *_ = (name for name in NAMES if partition[name] == fullest_partition)
    others = [name for name in NAMES if name != last]
    assert exported("some", *opening_flags([*others, first])) == combined_rows(others)
    assert exported("early", "--all", "--as-of", ends[second]) == combined_rows([first, second])

    for flags, code, message in [
        (opening_flags([*NAMES, "typo"]), 2, "no records of opening `typo`"),
        (["--all", "--as-of", "1.1000000"], 3, "before --as-of"),
        (["--all", "--as-of", "0.1"], 2, "has no openings"),
    ]:
        result = export("some", *flags)
        assert result.returncode == code and message in result.stderr, result
        assert rows("some") == combined_rows(others)
        assert not list((folder / "some").glob(".*")), "a failed export must leave no temporary file"
