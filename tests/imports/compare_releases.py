"""Imports the repository's sample schedules and price tables with the last release and with this build.

Fails unless corrections.toml lists exactly the cases that differ in showings, prices or exit code.
The samples are the files in docs/samples, the manual's CSV blocks, and the tables in the tests of tools/import.
"""

import argparse
import json
import re
import subprocess
import sys
import tempfile
import tomllib
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
SAMPLES = ROOT / "docs/samples"
HEADINGS = "Film,Hall,Date,Start,End"
RUST_STRING = re.compile(r'"((?:[^"\\\n]|\\.)*)"', re.DOTALL)
# The time zone of a venue whose Windows uses the encoding. Any other venue is in Seoul.
ZONES = {"cp1252": "Europe/Paris", "cp932": "Asia/Tokyo"}
CATEGORIES = ["Standard", "Prime", "R석", "Bühne"]
# These record where a showing and its prices come from, and do not change what is sold.
BOOKKEEPING_FIELDS = {"import_mark", "price_basis"}
# The release does not read these columns, so samples that have them are left out.
NEW_SCHEDULE_HEADINGS = re.compile("Film code|[Rr]ating|Distributor|Region|영화코드|관람등급|배급사|지역")
NEW_TABLE_HEADINGS = re.compile("Venue|Hall|극장|상영관")


@dataclass(frozen=True)
class Case:
    """Imports into one draft, each with a schedule and perhaps a price table."""

    name: str
    imports: tuple[tuple[str, str | None], ...]
    flags: tuple[str, ...] = ()
    encoding: str = "utf-8"


def sample_texts() -> Iterator[str]:
    for file in sorted(SAMPLES.glob("*.csv")):
        yield file.read_text()
    for page in sorted((ROOT / "docs").rglob("*.md")):
        if "node_modules" not in page.parts:
            yield from re.findall(r"```csv\n(.*?)```", page.read_text(), re.DOTALL)
    for source in sorted((ROOT / "tools/import/src").rglob("*.rs")):
        if re.search(r"/(prices|schedule)/tests", source.as_posix()):
            for literal in RUST_STRING.findall(source.read_text()):
                text = re.sub(r"\\\n\s*", "", literal).replace("\\n", "\n").replace('\\"', '"').replace("|", ";")
                if "\n" in text.strip() and not re.search(r"[{\\]", text):
                    yield text


def schedule_with(bands: list[str], film: str = "Dune", first_day: int = 1) -> str:
    rows = (f'{film},1,2036-03-{day:02},19:00,21:00,"{band}"\n' for day, band in enumerate(bands, first_day))
    return f"{HEADINGS},Band\n{''.join(rows)}"


def table_with(bands: list[str]) -> str:
    rows = (f'"{band}",Standard,{price}\n' for price, band in enumerate(["", *bands], 20))
    return f"Band,Category,Price\n{''.join(rows)}"


def standard_price_cases() -> Iterator[Case]:
    """Each has a week of films at 14,000 won, a second week with a table, and then a film without a table."""

    def showings(days: Iterable[int], start: str) -> str:
        return HEADINGS + "".join(f"\nDune,1,2036-03-{day:02},{start}:00,{start}:55" for day in days)

    def table(price: int) -> str:
        return f"Category,Price\nStandard,{price}\n"

    week = (showings(range(1, 8), "14"), table(14_000))
    later_film = (showings([9], "10"), None)
    for name, price in [("an unchanged table", 14_000), ("a rise without a stated purpose", 15_000)]:
        imports = (week, (showings(range(8, 15), "14"), table(price)), later_film)
        yield Case(name, imports, flags=("--strict",))


def encoding_cases() -> Iterator[Case]:
    """Each has files as Excel saves them in the code page of Windows."""

    def case(name: str, encoding: str, table: str, film: str = "Dune", flags: tuple[str, ...] = ()) -> Case:
        imports = ((schedule_with([""], film), table),)
        return Case(f"{name} in {encoding}", imports, flags, encoding=encoding)

    western = ["Réduit", "Tarif « Jeune »", "Carte Ciné®", "„Club“", "“Club”", "Kids™", "Kind ½", "Senior²", "A – B"]
    for name in western:
        table = f"Category;Type;Price\nStandard;Adult;12,50\u00a0€\nStandard;{name};8,00\u00a0€\n"
        yield case(f"the type `{name}`", "cp1252", table)
    for name in ["경로", "경로 (老)", "경로優待", "멤버십 ★金", "㈜회원 ①"]:
        yield case(f"the type `{name}`", "cp949", f"Category,Type,Price\nStandard,성인,14000\nStandard,{name},7000\n")

    for film, encoding in [("Amélie", "cp1252"), ("Ciné®", "cp1252"), ("명량 ②", "cp949"), ("영웅 (英雄)", "cp949")]:
        yield case(f"the film `{film}`", encoding, "Category,Price\nStandard,14000\n", film)

    for note, encoding in [("지정석", "cp949"), ("アリーナ席", "cp932"), ("Stalls", "ascii")]:
        table = f"Category,Price,Note\nStandard,\\2000,{note}\n"
        yield case("a backslash", encoding, table)
        yield case("a backslash with --currency JPY", encoding, table, flags=("--currency", "JPY"))


def cases(usher: Path) -> Iterator[Case]:
    prices = (SAMPLES / "prices.csv").read_text()
    for text in dict.fromkeys(sample_texts()):
        is_schedule = re.search(r"20[23]\d\W+\d|Film|영화", text)
        if (NEW_SCHEDULE_HEADINGS if is_schedule else NEW_TABLE_HEADINGS).search(text.partition("\n")[0]):
            continue

        if is_schedule:
            # The calendar repeats after 28 years, so the tests' dates stay in the future and keep their weekdays.
            schedule = text.replace("2027", "2055")
            has_headings = not re.match(r"[^,\n]*,\d,", schedule)
            yield Case(text, ((schedule if has_headings else f"{HEADINGS}\n{schedule}", prices),))
        else:
            yield Case(text, ((schedule_with(["", *bands_of(usher, text)]), text),))

    for pair in json.loads((ROOT / "tests/rules/cases.json").read_text())["band_names"]:
        one = pair["one"]
        other = pair["other"]
        yield Case(f"`{other}` for the band `{one}`", ((schedule_with([other]), table_with([one] if one else [])),))
        if one and not pair["same"]:
            yield Case(f"the bands `{one}` and `{other}`", ((schedule_with([one, other]), table_with([one, other])),))

    special = (schedule_with(["Special", "Special"]), table_with(["Special"]))
    yield Case("a film after a band", (special, (schedule_with(["standard"], first_day=3), None)))
    yield Case("a film that replaces one with a band", (special, (schedule_with([""], "Cartoon"), None)))
    yield from standard_price_cases()
    yield from encoding_cases()


def seating(name: str, table: str) -> dict[str, Any]:
    categories = [category for category in CATEGORIES if category.lower() in table.lower()] or CATEGORIES[:1]
    seats = [{"seat_guid": f"A{number}", "category": category} for number, category in enumerate(categories, 1)]
    return {"name": name, "categories": [{"name": it} for it in categories], "zones": [{"rows": [{"seats": seats}]}]}


def table_flags(folder: Path, table: str, encoding: str = "utf-8") -> list[str]:
    (folder / "prices.csv").write_text(table, encoding)
    currency = [] if re.search(r"EUR|USD|GBP|KRW|[€£\\]", table) else ["--currency", "KRW"]
    return ["--prices", "prices.csv", *currency]


def bands_of(usher: Path, table: str) -> list[str]:
    with tempfile.TemporaryDirectory() as name:
        Path(name, "hall.json").write_text(json.dumps(seating("Hall 1", table)))
        command = [str(usher), "plan", "check", "hall.json", *table_flags(Path(name), table)]
        output = subprocess.run(command, cwd=name, capture_output=True, text=True, check=False).stdout
    return sorted(set(re.findall(r", band `(.*?)`", output)))


def with_complete_prices(showing: dict[str, Any], plan: dict[str, Any]) -> dict[str, Any]:
    own = showing.get("prices", {})
    prices = {part: plan.get(part, {}) | own.get(part, {}) for part in ["category_prices", "seat_prices"]}
    sold = {field: value for field, value in showing.items() if field not in BOOKKEEPING_FIELDS and value is not None}
    return sold | {"prices": prices, "ticket_types": own.get("ticket_types") or plan.get("ticket_types")}


def outcome(usher: Path, case: Case) -> tuple[list[int], list[dict[str, Any]]]:
    """Returns each import's exit code, and the draft's showings."""
    codes = []
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        (folder / "draft.json").write_text("{}")
        (folder / "hall.json").write_text(json.dumps(seating("Hall", case.imports[0][1] or "")))
        for schedule, table in case.imports:
            (folder / "schedule.csv").write_text(schedule, case.encoding)
            command = [str(usher), "schedule", "import", "schedule.csv", "--draft", "draft.json", "--apply"]
            command += ["--time-zone", ZONES.get(case.encoding, "Asia/Seoul")]
            command += ["--hall", "Hall 1=hall.json", "--hall", "Hall 2=hall.json"]
            command += table_flags(folder, table, case.encoding) if table else []
            command += case.flags
            codes.append(subprocess.run(command, cwd=folder, capture_output=True, check=False).returncode)
        draft = json.loads((folder / "draft.json").read_text())
    return codes, [with_complete_prices(it, draft["details"][it["plan"]]) for it in draft.get("showings", [])]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("usher", type=lambda name: Path(name).resolve())
    parser.add_argument("released", type=lambda name: Path(name).resolve())
    arguments = parser.parse_args()

    current = {case: outcome(arguments.usher, case) for case in cases(arguments.usher)}
    imported = sum(bool(showings) for _, showings in current.values())
    print(f"{len(current)} cases, of which this build imports {imported}")

    corrections = tomllib.loads(Path(__file__).with_name("corrections.toml").read_text())["corrections"]
    listed = {name for it in corrections for name in it["cases"]}
    failures = []
    differing = set()
    for case, now in current.items():
        if (before := outcome(arguments.released, case)) != now:
            differing.add(case.name)
            if case.name not in listed:
                failures.append(f"the release differs for {case.name!r}\n  then: {before}\n  now: {now}")
    failures += [f"the release no longer differs for {name!r}" for name in listed - differing]

    print(f"{len(differing)} differences")
    print(*failures, sep="\n")
    return int(bool(failures))


if __name__ == "__main__":
    sys.exit(main())
