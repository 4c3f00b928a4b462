"""Renders the generated pages of the reference as Markdown."""

import re
from collections.abc import Iterable, Sequence
from typing import Any

from sources import METRICS_FILE, Metric


def page(title: str, source: str, introduction: str, parts: Iterable[str]) -> str:
    notice = f"<!-- docs/site/reference generates this page from {source}. Do not edit it. -->"
    return "\n\n".join((f"{notice}\n# {title}", introduction, *parts)) + "\n"


def table(headings: Sequence[str], rows: Iterable[Sequence[str]]) -> str:
    def line(cells: Sequence[str]) -> str:
        return "| " + " | ".join(" ".join(cell.replace("|", r"\|").split()) for cell in cells) + " |"

    return "\n".join((line(headings), "|---" * len(headings) + "|", *map(line, rows)))


def settings(defaults: str) -> str:
    sections = re.findall(r"^(\[(\w+)\]\n.*?)(?=^\[\w+\]\n|\Z)", defaults, re.DOTALL | re.MULTILINE)
    introduction = (
        "These are all settings with their defaults, as `usher settings` prints them. In the environment, `listen` in\n"
        "`[http]` is `USHER_HTTP__LISTEN`. [Configuration](../operate/configuration.md) explains files and secrets."
    )
    parts = (f"## {name}\n\n```toml\n{text.strip()}\n```" for text, name in sections)
    return page("Settings", "usher.default.toml", introduction, parts)


def command_line(help_texts: Iterable[tuple[str, str]]) -> str:
    def without_common_options(text: str) -> str:
        return re.sub(r"^ +(--config <FILE>|-h, --help).*\n( {10,}\S.*\n)*\n?", "", text, flags=re.MULTILINE)

    def section(name: str, text: str) -> str:
        if name != "usher":
            text = re.sub(r"Options:\n(?! )\n?", "", without_common_options(text))
        text = re.sub(r"\n+(?=Exit codes:)", "\n\n", re.sub(r" +$", "", text, flags=re.MULTILINE))
        return f"## {name}\n\n```text\n{text.strip()}\n```"

    introduction = (
        "This is the `--help` of every subcommand, with its exit codes. Each also takes `--config`.\n\n"
        "Usage lines omit required options that have an alternative. For example, `audit report` needs `--html` or\n"
        "`--json`, and `export` needs `--opening` or `--all`.\n\n"
        'Errors go to standard error and start with `usher:`. With `trace.format = "json"`, the error that ends\n'
        "a role or a job such as `log copy` is an `ERROR` record instead. Errors in arguments or in reading the\n"
        "settings are always plain text, because logging has not started yet."
    )
    return page("Command line", "`--help`", introduction, (section(*command) for command in help_texts))


def policy(api: Any) -> str:
    def row(name: str, rule: Any) -> list[str]:
        [(description, default)] = re.findall(r"(.*) Default: (`.*?`)\.", description_of(rule), re.DOTALL)
        limits = f"{rule.get('minimum', 0):,} to {rule['maximum']:,}" if "maximum" in rule else ""
        return [f"`{name}`", default, limits, description]

    schemas = api["components"]["schemas"]
    introduction = (
        "These are the rules of an opening. Set them in the console, in `policy` when you\n"
        "[schedule an opening](../integrate/openings.md), or with `PATCH .../policy`. Changes never move existing\n"
        "deadlines. [Choosing the rules](../run/rules.md) explains what each prevents, and what the console adds."
    )
    rules = (row(*rule) for rule in schemas["PolicySettings"]["properties"].items())
    parts = [
        table(("Rule", "Default", "Range", "Description"), rules),
        "## Phases",
        schemas["Phase"]["description"],
        field_table(schemas["Phase"], schemas),
    ]
    return page("Policy", "the API description", introduction, parts)


def problems(api: Any) -> str:
    introduction = (
        "Every [error of the API](../integrate/http.md#errors) has one of these types, after the prefix\n"
        "`urn:usher:problem:`."
    )
    parts = (
        f"## {name}\n\n**{problem['status']} {problem['title']}.** {problem['cause']}\n\n{problem['remedy']}"
        for name, problem in sorted((each["type"].rpartition(":")[2], each) for each in api["x-problem-types"])
    )
    return page("Problem types", "the API description", introduction, parts)


def metrics(described: Iterable[Metric]) -> str:
    introduction = (
        "`/metrics` serves these in Prometheus's format. A process lists a metric once it has recorded it.\n"
        "[Monitoring](../operate/monitoring.md) says which to alert on."
    )
    rows = ((f"`{metric.name}`", metric.kind, metric.description) for metric in described)
    return page("Metrics", METRICS_FILE, introduction, [table(("Metric", "Type", "Description"), rows)])


def webhook_types(api: Any) -> str:
    schemas = api["components"]["schemas"]

    def section(name: str, operation: Any) -> str:
        [content] = operation["requestBody"]["content"].values()
        data = fields_of(content["schema"], schemas)["data"]
        return f"## {name}\n\n{operation['summary']}.\n\n{field_table(data, schemas)}"

    introduction = "These are the types of [webhooks](../integrate/webhooks.md), with the fields of their `data`."
    parts = (section(name, item["post"]) for name, item in api["webhooks"].items())
    return page("Webhook types", "the API description", introduction, parts)


def event_types(schema: Any) -> str:
    schemas = schema["definitions"]

    def section(event: Any) -> str:
        name, data = event["properties"]["type"]["const"], event["properties"]["data"]
        return f"## {name}\n\n{event['description']}\n\n{field_table(data, schemas)}"

    introduction = (
        "These are the types of [public events](../integrate/events.md), with the fields of their `data`.\n"
        "[schema.json](../events/schema.json) also defines the nested types."
    )
    events = (schemas[type_name(case["then"])] for case in schema["allOf"] if "then" in case)
    return page("Event types", "docs/events/schema.json", introduction, map(section, events))


def sql_views(views: Any) -> str:
    def section(view: Any) -> str:
        rows = ((f"`{name}`", sql_type, comment) for name, sql_type, comment in view["columns"])
        return f"### {view['name']}\n\n{view['comment']}\n\n{table(('Column', 'Type', 'Description'), rows)}"

    introduction = (
        "These are the [analytics tables](../audit/analytics.md): the views in the Postgres schema `analytics`,\n"
        "and the files of `usher export`."
    )
    superseded = [view for view in views if view["comment"].startswith("Superseded")]
    parts = (
        "## Current views",
        *(section(view) for view in views if view not in superseded),
        "## Superseded views\n\nThese remain for existing queries.",
        *map(section, superseded),
    )
    return page("SQL views", "the comments in migrations/", introduction, parts)


def field_table(schema: Any, schemas: Any) -> str:
    fields = sorted(fields_of(schema, schemas).items())
    rows = ((f"`{name}`", type_name(field), description_of(field)) for name, field in fields)
    return table(("Field", "Type", "Description"), rows)


def fields_of(schema: Any, schemas: Any) -> dict[str, Any]:
    """Returns an object's properties, including those of the schemas that it refers to or is composed of."""
    if "$ref" in schema:
        return fields_of(schemas[type_name(schema)], schemas)
    inherited = {name: field for part in schema.get("allOf", []) for name, field in fields_of(part, schemas).items()}
    return inherited | dict(schema.get("properties", {}))


def alternatives_of(schema: Any) -> list[Any]:
    return [each for keyword in ("oneOf", "anyOf", "allOf") for each in schema.get(keyword, [])]


def type_name(schema: Any) -> str:
    if "$ref" in schema:
        return str(schema["$ref"].rpartition("/")[2])
    if alternatives := alternatives_of(schema):
        return " or ".join(sorted(map(type_name, alternatives), key="null".__eq__))
    declared = schema.get("type", "any")
    names = {"array": f"list of {type_name(schema['items'])}"} if "items" in schema else {}
    if schema.get("format") in ("date-time", "uuid"):
        names["string"] = schema["format"]
    return " or ".join(names.get(name, name) for name in ([declared] if isinstance(declared, str) else declared))


def description_of(schema: Any) -> str:
    """A nullable reference has its description on the alternative that is not null."""
    return str(schema.get("description") or "".join(map(description_of, alternatives_of(schema))))
