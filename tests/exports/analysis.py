"""Runs the dashboard and the notebook on the sales of `cinema.py`, and compares their answers with known ones.

The sales go through Kafka and Postgres, so this needs `compose/stack run`.
"""

import json
import os
import re
import subprocess
import sys
import tempfile
import uuid
from pathlib import Path
from urllib.parse import urlsplit

import nbformat
import yaml
from cinema import sell_all
from nbclient import NotebookClient
from service import serving, until

BINARY, ROOT = sys.argv[1], Path(__file__).parents[2]
DASHBOARD = json.loads((ROOT / "compose/grafana/dashboards/evening.json").read_text())

# The expected rows of each SQL panel while `encore` and `premiere` are selected. They leave out trailing columns that
# hold durations.
TABLE_PANELS = {
    "Funnel": [["encore", 2, 2, 2, 2, 2], ["premiere", 47, 47, 45, 45, 41]],
    "Hold outcomes": [
        ["encore", "booked", 2, 4, 0],
        ["premiere", "booked", 42, 67, 11],
        ["premiere", "released", 4, 0, 0],
    ],
    "Showings": [
        ["encore", "fri-busan", "Dune", "Busan", False, 26, 0, 0, 0],
        ["encore", "fri-gangnam", "Dune", "Gangnam", False, 74, 4, 0, 0],
        ["encore", "sat-gangnam", "Parasite", "Gangnam", False, 74, 0, 0, 0],
        ["premiere", "fri-busan", "Dune", "Busan", False, 26, 12, 0, 0],
        ["premiere", "fri-gangnam", "Dune", "Gangnam", False, 74, 56, 1, 15],
        ["premiere", "sat-gangnam", "Parasite", "Gangnam", True, 74, 0, 0, 0],
    ],
    "Revenue by ticket type and channel": [
        ["encore", "Adult", "queue", 2, 24_000, "KRW"],
        ["encore", "Youth", "queue", 2, 18_000, "KRW"],
        ["premiere", "Adult", "queue", 46, 588_000, "KRW"],
        ["premiere", "Adult", "staff", 1, 15_000, "KRW"],
        ["premiere", "Youth", "kiosk-1", 2, 18_000, "KRW"],
        ["premiere", "Youth", "queue", 19, 171_000, "KRW"],
    ],
    "Refunds": [
        ["premiere", "already-booked", 1, 21_000, 21_000, "KRW"],
        ["premiere", "cancelled", 5, 45_000, 27_000, "KRW"],
        ["premiere", "showing-cancelled", 3, 63_000, 63_000, "KRW"],
    ],
}
# The expected rows of the notebook's tables for `premiere`, by variable.
NOTEBOOK_TABLES = {
    "funnel": [[47, 47, 45, 45, 41]],
    "demand": [["fri-gangnam", "Stalls", "A", "7", 1, 4]],
    "outcomes": [["booked", 42, 78], ["released", 4, 4]],
    "groups": [[1, 12], [2, 28], [3, 4]],
    "revenue": [
        ["Dune", "Adult", 47, 603_000, "KRW"],
        ["Dune", "Youth", 21, 189_000, "KRW"],
        ["Parasite", "Adult", 0, 0, "KRW"],
        ["Parasite", "Youth", 0, 0, "KRW"],
    ],
    "channels": [
        ["Busan", "kiosk-1", 2, 18_000, "KRW"],
        ["Busan", "queue", 10, 120_000, "KRW"],
        ["Gangnam", "queue", 55, 639_000, "KRW"],
        ["Gangnam", "staff", 1, 15_000, "KRW"],
    ],
    "refunds": [row[1:] for row in TABLE_PANELS["Refunds"]],
    "attendance": [
        ["fri-busan", "Dune", False, 26, 12, 0, None],
        ["fri-gangnam", "Dune", False, 74, 56, 15, 41],
        ["sat-gangnam", "Parasite", True, 74, 0, 0, None],
    ],
}


def psql(url, *arguments):
    return subprocess.check_output(["psql", url, "-Atq", "-v", "ON_ERROR_STOP=1", *arguments], text=True)


def select(url, query):
    """Returns a query's rows as lists."""
    lines = psql(url, "-c", f"SELECT to_json(row) FROM ({query}) row").splitlines()
    return [list(json.loads(line).values()) for line in lines]


def assert_rows(name, rows, expected):
    assert [row[: len(expected[0])] for row in rows] == expected, f"{name}: {rows}"


def set_up_as_compose_does(owner, settings):
    """Runs the setup of compose/observe.yaml, and returns the URL with which Grafana then signs in."""
    services = yaml.safe_load((ROOT / "compose/observe.yaml").read_text())["services"]
    migrate = [BINARY, *services["migrate"]["command"].split()]
    subprocess.run(migrate, env=os.environ | settings, check=True)
    psql(owner.geturl(), *services["analyst-password"]["command"][2:])
    sources = yaml.safe_load((ROOT / "compose/grafana/provisioning/datasources/datasources.yml").read_text())
    [source] = [source for source in sources["datasources"] if source["uid"] == "postgres"]
    login = f"{source['user']}:{source['secureJsonData']['password']}"
    return owner._replace(netloc=f"{login}@{owner.hostname}:{owner.port}").geturl()


def panel_rows(analyst, openings):
    """Runs each SQL panel, with Grafana's variable and time macros expanded. Returns the rows by title."""
    macros = {
        "${opening:sqlstring}": ",".join(f"'{opening}'" for opening in openings),
        "$__timeFrom()": "now() - interval '3 hours'",
        "$__timeTo()": "now()",
    }
    rows = {}
    for panel in DASHBOARD["panels"]:
        if query := panel["targets"][0].get("rawSql"):
            for macro, value in macros.items():
                query = query.replace(macro, value)
            rows[panel["title"]] = select(analyst, query)
    return rows


def check_dashboard(analyst):
    assert select(analyst, "SELECT has_table_privilege('public.bookings', 'SELECT')") == [[False]]
    [selector] = DASHBOARD["templating"]["list"]
    # The latest sale comes first, and the rehearsal is left out.
    assert select(analyst, selector["query"]) == [["encore"], ["premiere"], ["preview"]]

    panels = panel_rows(analyst, ["encore", "premiere"])
    for title, expected in TABLE_PANELS.items():
        assert_rows(title, panels.pop(title), expected)
    assert_rows("demand", panels.pop("Seats in demand")[:1], [["premiere", "fri-gangnam", "A-7", 1, 4]])
    shares = {series: share for _, series, share in panels.pop("Share of seats booked, by showing")}
    assert len(shares) == 6, shares
    assert shares["encore / fri-gangnam"] == round(4 / 74, 4) and shares["premiere / fri-gangnam"] == round(56 / 74, 4)
    waits = panels.pop("Wait by minute of arrival, 95th percentile")
    assert {series for _, series, _ in waits} == {"encore", "premiere"}
    assert not panels, f"these panels have no expected rows: {list(panels)}"

    for title, rows in panel_rows(analyst, ["encore"]).items():
        assert not any(other in str(rows) for other in ("premiere", "rehearsal")), f"{title} ignores the selector"


def check_only_current_views_are_recommended(analyst):
    views = "pg_class WHERE relkind = 'v' AND relnamespace = 'analytics'::regnamespace"
    comments = dict(select(analyst, f"SELECT relname, coalesce(obj_description(oid), '') FROM {views}"))
    superseded = {name for name, comment in comments.items() if comment.startswith("Superseded")}
    tables = [name.rpartition("_v")[0] for name in comments.keys() - superseded if re.search(r"_v\d+$", name)]
    assert len(tables) == len(set(tables)), f"a table must have only one current version: {sorted(tables)}"

    pages = [page for page in ROOT.glob("docs/*/*.md") if page.name != "sql-views.md"]
    files = [*pages, *ROOT.glob("docs/analysis/*.ipynb"), *ROOT.glob("compose/grafana/dashboards/*.json")]
    for source, text in (comments | {file: file.read_text() for file in files}).items():
        assert not (named := [name for name in superseded if name in text]), f"{source} names superseded {named}"


def notebook_tables(export, opening):
    """Runs the notebook on one opening of an export, and returns the tables that have known answers."""
    notebook = nbformat.read(ROOT / "docs/analysis/evening.ipynb", as_version=4)
    [parameters] = [cell for cell in notebook.cells if "parameters" in cell.metadata.get("tags", [])]
    parameters.source += f"\nEXPORT, OPENING = {export!r}, {opening!r}"
    dump = f"import json; print(json.dumps({{name: globals()[name].fetchall() for name in {list(NOTEBOOK_TABLES)}}}))"
    notebook.cells.append(nbformat.v4.new_code_cell(dump))
    NotebookClient(notebook, timeout=120).execute()
    return json.loads("".join(output.text for output in notebook.cells[-1].outputs))


def check_notebook(settings):
    with tempfile.TemporaryDirectory() as export:
        command = [BINARY, "export", "--log", "kafka", "--all", "--out", export]
        subprocess.run(command, env=os.environ | settings, check=True, stdout=subprocess.DEVNULL)
        tables = notebook_tables(export, "premiere")
        tables["demand"] = tables["demand"][:1]
        for name, expected in NOTEBOOK_TABLES.items():
            assert_rows(name, tables[name], expected)
        unsold = notebook_tables(export, "preview")
        assert unsold["funnel"] == [[0] * 5] and unsold["revenue"] == [], unsold


def main():
    server, name = urlsplit(os.environ["USHER_POSTGRES__URL"]), f"analysis_{uuid.uuid4().hex}"
    owner = server._replace(path=f"/{name}")
    settings = {
        "USHER_POSTGRES__URL": owner.geturl(),
        "USHER_KAFKA__TOPIC": name,
        "USHER_KAFKA__GROUP": name,
        "USHER_REDIS__PREFIX": name,
        "USHER_LOG__PARTITIONS": "2",
        "USHER_DRAW__KEYS": f'[{{id = "a", secret = "{"k" * 40}"}}]',
        "USHER_PASS__KEYS": f'[{{id = "a", secret = "{"p" * 42}A"}}]',
        "USHER_RECEIPT__KEYS": f'[{{id = "r", secret = "{"r" * 42}A"}}]',
    }
    psql(server.geturl(), "-c", f"CREATE DATABASE {name}")
    try:
        analyst = set_up_as_compose_does(owner, settings)
        with serving(BINARY, "command", **settings):
            sell_all()
        with serving(BINARY, "projector", **settings):
            # The views fail until the projector has filled them.
            current = "SELECT count(*) FROM analytics.freshness_v1 WHERE behind = 0"
            lag = f"SELECT CASE WHEN NOT EXISTS (SELECT FROM analytics.rebuilding()) THEN ({current}) END"
            until("the views to catch up", lambda: select(analyst, lag) == [[3]])
        check_only_current_views_are_recommended(analyst)
        check_dashboard(analyst)
        check_notebook(settings)
    finally:
        psql(server.geturl(), "-c", f"DROP DATABASE {name} WITH (FORCE)")


main()
