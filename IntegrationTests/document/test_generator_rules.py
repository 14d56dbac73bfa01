"""Each form that has broken a generated client is found, and its remedy is not."""

import generator_rules
import pytest

STRING = {"type": "string"}
EITHER = [{"required": ["a"]}, {"required": ["b"]}]


def hidden(rules, **visible):
    return {**visible, "if": {}, "then": rules}


def schema(value, name="Thing"):
    return {"paths": {}, "components": {"schemas": {"Job": STRING, name: value}}}


def parameter(value):
    return {"paths": {"/jobs": {"get": {"parameters": [{"name": "limit", "schema": value}]}}}, "components": {}}


def example(name):
    return {"paths": {}, "components": {"responses": {"Bad": {"examples": {name: {"value": 1}}}}}}


CASES = {
    "the type null": (schema({"items": {"type": "null"}}), schema({"anyOf": [STRING, {"type": "null"}]})),
    "several types": (
        schema({"properties": {"then": {"type": ["object", "string"]}}}),
        schema(hidden({"type": ["object", "string"]})),
    ),
    "beside properties": (
        schema({"properties": {"a": STRING}, "anyOf": EITHER}),
        schema(hidden({"anyOf": EITHER}, properties={"a": STRING})),
    ),
    "same identifier": (
        schema({"properties": {"api_key": STRING, "apiKey": STRING}}),
        schema(hidden({"properties": {"apiKey": STRING}}, properties={"api_key": STRING})),
    ),
    "a union": (parameter({"anyOf": [{"type": "integer"}, STRING]}), parameter(STRING)),
    "no identifier": (schema({"enum": ["•", ""]}), schema({"enum": ["•", ""], "x-enum-varnames": ["Set", "Empty"]})),
    "ignores null": (schema({"enum": ["a", None]}), schema({"type": ["string", "null"], "enum": ["a", None]})),
    "control character": (schema({"pattern": "[^\x00]"}), schema({"pattern": r"[^\x00]"})),
    "ends the comment": (schema({"description": "such as */5"}), schema({"description": "such as 1-9/2"})),
    "a part of a component": (
        schema({"$ref": "#/components/schemas/Job/properties/id"}), schema({"$ref": "#/components/schemas/Job"})
    ),
    "declares this name": (schema(STRING, "NewJob"), schema(STRING, "NewYear")),
    "named description": (example("description"), example("noDescription")),
    "a condition": (schema({"if": STRING, "then": STRING}), schema(hidden(STRING))),
}


def findings(document):
    return [message for rule in generator_rules.RULES for _, message in rule(document)]


@pytest.mark.parametrize("message", CASES)
def test_a_form_is_found_and_its_remedy_is_not(message):
    broken, corrected = CASES[message]
    (found,) = findings(broken)
    assert message in found
    assert findings(corrected) == []
