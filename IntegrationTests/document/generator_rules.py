"""Rules against valid forms from which generators make a broken client. IntegrationTests/generated runs them.

Generators do not read conditional keywords, and validators do. So a rule that a generator would misread goes under
`"if": {}, "then": {…}`, where it always applies. It then also keeps its keyword, by which baselines know a finding.
"""

import re
from collections.abc import Iterator
from typing import Any

from walk import operations, parameters_of, pointer, references, schemas, seen_through, subschemas

Json = dict[str, Any]
Findings = Iterator[tuple[str, str]]

MOVE = 'move it under "if": {}, "then": {…}'


def visible_schemas(document: Json) -> Iterator[tuple[str, Json]]:
    """The schemas that generators read."""
    for place, schema in schemas(document):
        yield from (each for each in subschemas(schema, place, without=["then"]) if isinstance(each[1], dict))


def types_are_single(document: Json) -> Findings:
    for place, schema in visible_schemas(document):
        types = {schema["type"]} if isinstance(schema.get("type"), str) else set(schema.get("type", []))
        if len(types - {"null"}) > 1:
            yield place, f"openapi-generator keeps only one of several types: {MOVE}"
        if types == {"null"} and not re.search(r"/(anyOf|oneOf)/\d+$", place):
            yield place, f"openapi-generator fails on the type null by itself: {MOVE}"


def alternatives_stand_alone(document: Json) -> Findings:
    for place, schema in visible_schemas(document):
        if "properties" in schema and {"anyOf", "oneOf"} & set(schema):
            yield place, f"a model loses its fields if anyOf or oneOf is beside properties: {MOVE}"


def fields_have_one_spelling(document: Json) -> Findings:
    for place, schema in visible_schemas(document):
        spellings: dict[str, str] = {}
        for name in schema.get("properties", {}):
            first = spellings.setdefault(re.sub(r"[\W_]", "", name).lower(), name)
            if first != name:
                yield place, f"{name} gets the same identifier as {first}: {MOVE}"


def parameters_are_no_unions(document: Json) -> Findings:
    for place, _, _, operation in operations(document):
        for parameter in parameters_of(document, operation):
            if {"anyOf", "oneOf"} & set(seen_through(document, parameter.get("schema", {}))):
                yield place, f"the Go client cannot send a union: give the parameter {parameter['name']} one type"


def enum_values_have_names(document: Json) -> Findings:
    for place, schema in visible_schemas(document):
        values = schema.get("enum", [])
        is_nameless = any(isinstance(value, str) and re.fullmatch("[^A-Za-z0-9]+", value) for value in values)
        if (is_nameless or "x-enum-varnames" in schema) and len(schema.get("x-enum-varnames", [])) != len(values):
            yield place, "a value without a letter or digit makes no identifier: name each one in x-enum-varnames"


def nullable_enums_have_a_type(document: Json) -> Findings:
    for place, schema in visible_schemas(document):
        if None in schema.get("enum", []) and "null" not in schema.get("type", []):
            yield place, "openapi-generator ignores null in an enum: also list it in type"


def patterns_are_printable(document: Json) -> Findings:
    for place, schema in visible_schemas(document):
        if not schema.get("pattern", "").isprintable():
            yield place, r"a pattern is copied into source code: write a control character as \\x00"


def descriptions_fit_in_comments(document: Json) -> Findings:
    for place, schema in visible_schemas(document):
        if "*/" in schema.get("description", ""):
            yield place, "*/ in a description ends the comment in the TypeScript client: reword it"


def references_name_components(document: Json) -> Findings:
    for place, target in references(document):
        if target.count("/") > 3:
            yield place, "openapi-python-client cannot refer to a part of a component: give that part a name"


def schemas_are_not_named_like_go_helpers(document: Json) -> Findings:
    names = document["components"].get("schemas", {})
    for name in names:
        if (match := re.fullmatch("(?:New|Nullable)(.+)", name)) and match[1] in names:
            yield pointer("components", "schemas", name), f"the Go client declares this name for {match[1]}: rename it"


def examples_are_not_named_description(value: Any, place: tuple[str, ...] = ()) -> Findings:
    if isinstance(value, dict):
        if place[-1:] == ("examples",) and "description" in value:
            yield pointer(*place), "datamodel-code-generator fails on an example named description: rename it"
        for key, member in value.items():
            yield from examples_are_not_named_description(member, (*place, key))


def conditions_always_hold(document: Json) -> Findings:
    """The mock's reader of control requests and the web UI apply `then` without reading `if`."""
    for place, outermost in schemas(document):
        for inner, schema in subschemas(outermost, place):
            is_conditional = isinstance(schema, dict) and {"if", "then"} & set(schema)
            if is_conditional and (schema.get("if") != {} or "then" not in schema or "$ref" in schema):
                yield inner, 'a condition must have the form "if": {}, "then": {…}, and no $ref beside it'


RULES = [
    types_are_single,
    alternatives_stand_alone,
    fields_have_one_spelling,
    parameters_are_no_unions,
    enum_values_have_names,
    nullable_enums_have_a_type,
    patterns_are_printable,
    descriptions_fit_in_comments,
    references_name_components,
    schemas_are_not_named_like_go_helpers,
    examples_are_not_named_description,
    conditions_always_hold,
]
