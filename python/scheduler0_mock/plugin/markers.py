"""The `scheduler0_mock` markers of a test, from the nearest to the farthest."""

from collections.abc import Iterable, Iterator
from typing import Any

import pytest

from .pytest_internals import fixture_definitions

_PARAM = type(pytest.param())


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
        of_function = _unpacked(getattr(node.function, "pytestmark", []))
        return [*_of_own_parameters(node), *of_function, *node.callspec.marks]
    return []


def _of_own_parameters(item: Any) -> list[pytest.Mark]:
    """The markers from the function's own `parametrize`. pytest mixes them with those of a fixture's or a class's."""
    fixtures = [([name], each.params or []) for name, chain in fixture_definitions(item).items() for each in chain]
    unexplained = list(item.callspec.marks)
    for table in fixtures + _tables(item.parent.iter_markers()):
        for marker in _markers(_selected_rows(item, *table)):
            position = next((index for index, each in enumerate(unexplained) if each is marker), None)
            if position is not None:
                del unexplained[position]
    markers: list[pytest.Mark] = []
    for names, rows in _tables(item.own_markers):
        if isinstance(rows, Iterator):  # pytest has used it up, so its markers are those that no other table has.
            return unexplained
        # No row has the test's values if a plugin has replaced them, as pytest-lazy-fixture does.
        of_any_row = [id(each) for each in _markers(rows)]
        selected = _selected_rows(item, names, rows)
        markers += _markers(selected) if selected else [each for each in unexplained if id(each) in of_any_row]
    return markers


def _tables(markers: Iterable[pytest.Mark]) -> list[tuple[Any, Any]]:
    """The names and the rows of each `parametrize`."""

    def table(argnames: Any, argvalues: Any, *_: Any, **__: Any) -> tuple[Any, Any]:
        return argnames.replace(",", " ").split() if isinstance(argnames, str) else argnames, argvalues

    return [table(*each.args, **each.kwargs) for each in markers if each.name == "parametrize"]


def _selected_rows(item: Any, names: Any, rows: Any) -> list[Any]:
    def has_values(values: Any) -> bool:
        is_row = isinstance(values, (tuple, list))
        return is_row and all(item.callspec.params.get(name) is each for name, each in zip(names, values))

    def is_selected(row: Any) -> bool:
        if isinstance(row, _PARAM):
            return has_values(row.values)
        return len(names) == 1 and has_values([row]) or has_values(row)

    return [row for row in rows if is_selected(row)]


def _markers(rows: Iterable[Any]) -> list[pytest.Mark]:
    return [marker for row in rows if isinstance(row, _PARAM) for marker in _unpacked(list(row.marks))]


def _of_class(owner: type) -> list[pytest.Mark]:
    markers = _unpacked(vars(owner).get("pytestmark", []))
    if pytest.version_tuple >= (7, 2):
        return markers
    # An older pytest copies the inherited markers to the start of this list.
    inherited = [id(each) for base in owner.__mro__[1:] for each in _unpacked(vars(base).get("pytestmark", []))]
    return [each for each in markers if id(each) not in inherited]


def _unpacked(marks: Any) -> list[Any]:
    return [getattr(each, "mark", each) for each in (marks if isinstance(marks, list) else [marks])]
