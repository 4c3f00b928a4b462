"""Finds the changes between two OpenAPI documents that break a client of the older one."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

LOWER_BOUNDS = ("minimum", "exclusiveMinimum", "minLength", "minItems", "minProperties")
UPPER_BOUNDS = ("maximum", "exclusiveMaximum", "maxLength", "maxItems", "maxProperties")
ANY_TYPE = frozenset({"null", "boolean", "integer", "number", "string", "array", "object"})


@dataclass(frozen=True)
class Change:
    place: str
    problem: str


@dataclass
class Shape:
    """What a schema allows, however it is divided into references, `allOf` and `oneOf`."""

    name: str | None = None
    types: frozenset[str] = ANY_TYPE
    required: set[str] = field(default_factory=set)
    properties: dict[str, Any] = field(default_factory=dict)
    values: set[Any] | None = None
    is_closed: bool = False
    keywords: dict[str, Any] = field(default_factory=dict)


def shape_of(schema: Any, document: Any) -> Shape:
    if not isinstance(schema, dict):
        return Shape()
    types = schema.get("type", ANY_TYPE)
    types = frozenset([types] if isinstance(types, str) else types)
    closed = [schema["const"]] if "const" in schema else schema.get("enum")
    values = closed or schema.get("x-extensible-enum")
    shape = Shape(
        types=types | {"integer"} if "number" in types else types,
        required=set(schema.get("required", [])),
        properties=dict(schema.get("properties", {})),
        values=set(values) if values else None,
        is_closed=bool(closed),
        keywords=schema,
    )
    parts = [shape_of(part, document) for part in schema.get("allOf", [])]
    if alternatives := schema.get("oneOf", schema.get("anyOf")):
        parts.append(union([shape_of(part, document) for part in alternatives]))
        shape.name = parts[-1].name
    if "$ref" in schema:
        shape.name = schema["$ref"].removeprefix("#/components/schemas/")
        parts.append(shape_of(document["components"]["schemas"][shape.name], document))
    for part in parts:
        shape.types &= part.types
        shape.required |= part.required
        shape.properties |= part.properties
        shape.values = shape.values or part.values
        shape.is_closed |= part.is_closed
        shape.keywords = part.keywords | shape.keywords
    return shape


def union(alternatives: list[Shape]) -> Shape:
    shape, *others = sorted(alternatives, key=lambda part: part.types == {"null"})
    for other in others:
        shape.types |= other.types
        if other.types == {"null"}:
            continue
        shape.name = None
        shape.required &= other.required
        for name, schema in other.properties.items():
            shape.properties[name] = {"anyOf": [shape.properties[name], schema]} if name in shape.properties else schema
        shape.values = shape.values | other.values if shape.values and other.values else None
        shape.is_closed &= other.is_closed
        shape.keywords = other.keywords | shape.keywords
    return shape


def input_problems(old: Shape, new: Shape) -> Iterator[str]:
    """The server must accept everything that an old client may send."""
    yield from (f"no longer accepts the type {name}" for name in old.types - new.types)
    yield from (f"now requires `{name}`" for name in new.required - old.required)
    if old.values and new.values:
        yield from (f"no longer accepts `{value}`" for value in old.values - new.values)
    elif new.is_closed:
        yield "now accepts only listed values"
    for bounds, stricter in ((LOWER_BOUNDS, max), (UPPER_BOUNDS, min)):
        for bound in new.keywords.keys() & bounds:
            before = old.keywords.get(bound)
            if before is None or stricter(before, new.keywords[bound]) != before:
                yield f"has a stricter {bound}, {new.keywords[bound]}"
    for keyword in ("pattern", "format"):
        if new.keywords.get(keyword) not in (None, old.keywords.get(keyword)):
            yield f"has a new {keyword}, {new.keywords[keyword]}"
    if new.keywords.get("additionalProperties") is False and old.keywords.get("additionalProperties") is not False:
        yield "now refuses unknown fields"


def output_problems(old: Shape, new: Shape) -> Iterator[str]:
    """An old client must be able to parse everything that the server may send."""
    yield from (f"may now have the type {name}" for name in new.types - old.types)
    yield from (f"may now omit `{name}`" for name in (old.required - new.required) & new.properties.keys())
    if old.keywords.get("format") not in (None, new.keywords.get("format")):
        yield f"no longer has the format {old.keywords['format']}"
    if old.values and new.values:
        yield from (f"lost the value `{value}`" for value in old.values - new.values)
        if old.is_closed and new.is_closed:
            yield from (f"is a closed enumeration, and gained `{value}`" for value in new.values - old.values)


def operations(document: Any, section: str) -> dict[str, Any]:
    return {
        f"{method.upper()} {path}": operation
        for path, methods in document.get(section, {}).items()
        for method, operation in methods.items()
    }


def parameters_as_schema(operation: Any) -> Any:
    parameters = {f"{each['in']}:{each['name']}": each for each in operation.get("parameters", [])}
    return {
        "properties": {name: each.get("schema") for name, each in parameters.items()},
        "required": [name for name, each in parameters.items() if each.get("required")],
    }


def needs_credentials(operation: Any) -> bool:
    return all(operation.get("security") or [{}])


def roles(operation: Any) -> set[str]:
    return {role for each in operation.get("security", []) for listed in each.values() for role in listed}


class Comparison:
    def __init__(self, old: Any, new: Any) -> None:
        self.old = old
        self.new = new
        self.compared: set[tuple[str, str, bool]] = set()

    def documents(self) -> Iterator[Change]:
        for name in self.old["components"]["schemas"].keys() - self.new["components"]["schemas"].keys():
            yield Change(f"schema {name}", "was removed")
        for section in ("paths", "webhooks"):
            current = operations(self.new, section)
            for place, old in operations(self.old, section).items():
                if place in current:
                    yield from self.operations(place, old, current[place], client_calls=section == "paths")
                else:
                    yield Change(place, "was removed")
        problems = {problem["type"]: problem["status"] for problem in self.new.get("x-problem-types", [])}
        for problem in self.old.get("x-problem-types", []):
            if problems.get(problem["type"]) != problem["status"]:
                yield Change(problem["type"], "was removed, or has another status")

    def operations(self, place: str, old: Any, new: Any, client_calls: bool) -> Iterator[Change]:
        if old["operationId"] != new["operationId"]:
            yield Change(place, f"now has the operation id `{new['operationId']}`")
        if needs_credentials(new) and not needs_credentials(old):
            yield Change(place, "now requires credentials")
        if roles(new):
            yield from (Change(place, f"no longer allows the role `{role}`") for role in roles(old) - roles(new))
        yield from self.schemas(place, parameters_as_schema(old), parameters_as_schema(new), client_calls)
        old_body = old.get("requestBody", {})
        new_body = new.get("requestBody", {})
        if client_calls and new_body.get("required") and not old_body.get("required"):
            yield Change(place, "now requires a body")
        yield from self.bodies(f"{place} request", old_body, new_body, client_calls)
        for status, response in old["responses"].items():
            if status in new["responses"]:
                yield from self.bodies(f"{place} {status}", response, new["responses"][status], not client_calls)
            elif status < "400":
                yield Change(f"{place} {status}", "was removed")

    def bodies(self, place: str, old: Any, new: Any, is_input: bool) -> Iterator[Change]:
        for media_type, body in old.get("content", {}).items():
            if media_type in new.get("content", {}):
                yield from self.schemas(place, body.get("schema"), new["content"][media_type].get("schema"), is_input)
            else:
                yield Change(place, f"lost the media type {media_type}")

    def schemas(self, place: str, old_schema: Any, new_schema: Any, is_input: bool) -> Iterator[Change]:
        old = shape_of(old_schema, self.old)
        new = shape_of(new_schema, self.new)
        # Objects and enumerations are reported under their schema's name, so that a change appears only once.
        if old.name and (old.properties or old.is_closed) and old.types == new.types:
            place = old.name
        # A generated client has a type for each closed enumeration, which a program may use.
        if old.is_closed and not new.is_closed:
            yield Change(place, "is no longer a closed enumeration")
        yield from (Change(place, problem) for problem in (input_problems if is_input else output_problems)(old, new))
        if old.name and new.name:
            if (old.name, new.name, is_input) in self.compared:
                return
            self.compared.add((old.name, new.name, is_input))
        place = old.name or place
        for name, schema in old.properties.items():
            if name in new.properties:
                yield from self.schemas(f"{place}.{name}", schema, new.properties[name], is_input)
            else:
                yield Change(f"{place}.{name}", "was removed")
        for keyword in ("items", "additionalProperties", "propertyNames"):
            if isinstance(old.keywords.get(keyword), dict):
                yield from self.schemas(f"{place}[]", old.keywords[keyword], new.keywords.get(keyword), is_input)


def breaking_changes(old: Any, new: Any) -> set[Change]:
    return set(Comparison(old, new).documents())
