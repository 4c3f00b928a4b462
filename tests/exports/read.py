"""Reads each exported table with the libraries that analysts use: all say the same."""

import json
import sys
from datetime import UTC, datetime, timedelta, timezone
from pathlib import Path

import duckdb
import openpyxl
import polars

SEOUL = timezone(timedelta(hours=9))
TABLES = [
    "openings_v1",
    "changes_v1",
    "waiting_v1",
    "holds_v2",
    "wanted_v1",
    "booked_seats_v3",
    "sell_through_v1",
    "funnel_v1",
]
OUTCOMES = ["visitors_v1", "bookings_v1", "refunds_v1", "check_ins_v1", "showings_v2"]


def plain(value):
    """A value as the workbook has it: times by the clock in Seoul, lists in one cell."""
    if isinstance(value, datetime):
        return value.astimezone(SEOUL).replace(tzinfo=None)
    return " ".join(value) if isinstance(value, list) else value


def from_text(value, sample):
    """A value of a text file, as the sample's type has it."""
    if value is None or not isinstance(sample, datetime):
        return plain(value)
    return plain(datetime.fromisoformat(value))


def same(name, of, rows, expected):
    if rows != expected:
        sys.exit(f"{name} is another table in {of}:\n{rows}\n{expected}")


one, several, cinema = map(Path, sys.argv[1:])
released = [(one, name) for name in TABLES] + [(several, name) for name in TABLES + OUTCOMES]
# The cinema's sales last seconds, and estimates are made at full minutes.
every_table = [(cinema, file.stem) for file in cinema.glob("*.parquet") if file.stem != "estimates_v1"]
for folder, name in released + every_table:
    parquet = str(folder / f"{name}.parquet")
    found = duckdb.read_parquet(parquet)
    columns = found.columns
    typed = found.fetchall()
    rows = [[plain(value) for value in row] for row in typed]
    assert rows, name

    frame = polars.read_parquet(parquet)
    same(name, "polars", [[plain(value) for value in row] for row in frame.rows()], rows)

    book = openpyxl.load_workbook(folder / f"{name}.xlsx")
    header, *cells = book[name].iter_rows(values_only=True)
    assert list(header) == columns, header
    blanked = [[None if value == "" else value for value in row] for row in rows]
    same(name, "the workbook", [list(row) for row in cells], blanked)

    lines = (folder / f"{name}.jsonl").read_text().splitlines()
    objects = [json.loads(line) for line in lines]
    texts = [
        [from_text(each[column], value) for column, value in zip(columns, row, strict=True)]
        for each, row in zip(objects, typed, strict=True)
    ]
    same(name, "the lines", texts, rows)

    comma = duckdb.read_csv(str(folder / f"{name}.csv"), all_varchar=True)
    assert comma.columns == columns, comma.columns
    same(name, "the CSV", [len(row) for row in comma.fetchall()], [len(row) for row in rows])

[hold] = polars.read_parquet(one / "holds_v2.parquet").to_dicts()
assert hold["seats"] == ["S7", "S8"] and hold["outcome"] == "booked" and hold["booked"] == 2, hold
assert hold["held_at"] == datetime(2026, 12, 20, 15, 51, 16, 533000, UTC), hold

metadata = f"parquet_kv_metadata('{several}/showings_v2.parquet')"
[(as_of,)] = duckdb.sql(f"SELECT decode(value) FROM {metadata} WHERE key = 'as_of'").fetchall()
assert as_of == "0.12_1.4_2.7_3.39", as_of

by_channel = f"""
    SELECT channel, sum(booked), sum(amount) FROM '{cinema}/bookings_v1.parquet'
    JOIN '{cinema}/channels_v1.parquet' USING (opening, ticket) GROUP BY channel"""
assert duckdb.sql(by_channel).fetchall() == [("kiosk-1", 2, 18_000)]

fans_by_venue = f"""
    SELECT venue, seats_booked, fans, booked_elsewhere, left_queue FROM '{cinema}/venue_demand_v1.parquet'
    WHERE opening = 'premiere' ORDER BY venue"""
assert duckdb.sql(fans_by_venue).fetchall() == [("Busan", 12, 0, 0, 0), ("Gangnam", 56, 4, 0, 4), (None, 0, 43, 41, 2)]

stated = f"""
    SELECT venue, outcome, stage, count(*) FROM '{cinema}/visitor_venues_v1.parquet'
    JOIN '{cinema}/visitors_v1.parquet' USING (opening, ticket) WHERE opening = 'premiere' GROUP BY ALL"""
assert duckdb.sql(stated).fetchall() == [("Gangnam", "left_queue", "held", 4)]

calls = f"SELECT opening, venue, showing, seats, outcome FROM '{cinema}/venue_calls_v1.parquet'"
assert duckdb.sql(calls).fetchall() == [("encore", "Busan", "fri-busan", 2, "held_other")]
