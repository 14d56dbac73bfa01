"""The `scheduler0_mock` markers of a test, from the nearest to the farthest."""

from typing import Any

import pytest


def nearest_first(item: pytest.Item) -> list[pytest.Mark]:
    return [marker for node in reversed(item.listchain()) for marker in of_node(node)]


def of_node(node: Any) -> list[pytest.Mark]:
    """pytest lists a function's markers before its parameter's, and a base class's before its subclass's."""
    markers = [each for each in node.own_markers if each.name == "scheduler0_mock"]
    if len(markers) < 2:
        return markers
    declared = [id(each) for each in _declared(node)]
    # A marker that a hook or a fixture has added keeps its place.
    ordered = iter(sorted((each for each in markers if id(each) in declared), key=lambda m: declared.index(id(m))))
    return [next(ordered) if id(each) in declared else each for each in markers]


def _declared(node: Any) -> list[pytest.Mark]:
    if isinstance(node, pytest.Class):
        return [marker for owner in node.obj.__mro__ for marker in _of_class(owner)]
    if hasattr(node, "callspec"):
        return [*node.callspec.marks, *_unpacked(getattr(node.function, "pytestmark", []))]
    return []


def _of_class(owner: type) -> list[pytest.Mark]:
    markers = _unpacked(vars(owner).get("pytestmark", []))
    if pytest.version_tuple >= (7, 2):
        return markers
    # An older pytest copies the inherited markers to the start of this list.
    inherited = [id(each) for base in owner.__mro__[1:] for each in _unpacked(vars(base).get("pytestmark", []))]
    return [each for each in markers if id(each) not in inherited]


def _unpacked(marks: Any) -> list[Any]:
    return [getattr(each, "mark", each) for each in (marks if isinstance(marks, list) else [marks])]
