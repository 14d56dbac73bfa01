"""The package's imports point one way. Those inside functions and those for type checkers count too."""

import ast
from graphlib import TopologicalSorter
from importlib.util import resolve_name
from pathlib import Path

import scheduler0_mock

ROOT = Path(scheduler0_mock.__file__).parent
FILES = {".".join(path.relative_to(ROOT.parent).with_suffix("").parts): path for path in ROOT.rglob("*.py")}
#: A layer may import those before it.
LAYERS = ["receivers", "client", "plugin", "sweep", "pytest_plugin"]


def layer(module):
    name = module.split(".")[1]
    return LAYERS.index(name if name in LAYERS else "client")


def imports(module):
    names = set()
    for node in ast.walk(ast.parse(FILES[module].read_text(encoding="utf-8"))):
        if isinstance(node, ast.Import):
            names.update(each.name for each in node.names)
        elif isinstance(node, ast.ImportFrom):
            source = resolve_name("." * node.level + (node.module or ""), module.rpartition(".")[0])
            names.update([source, *(f"{source}.{each.name}" for each in node.names)])
    return names


def test_no_module_imports_a_higher_layer():
    pairs = [(module, other) for module in FILES for other in imports(module) & FILES.keys()]
    assert ("scheduler0_mock.server", "scheduler0_mock.world") in pairs
    assert [(module, other) for module, other in pairs if layer(other) > layer(module)] == []


def test_imports_have_no_cycle():
    order = TopologicalSorter({module: imports(module) & FILES.keys() for module in FILES}).static_order()
    assert set(order) == set(FILES)


def test_the_client_and_the_receivers_do_not_import_pytest():
    assert [module for module in FILES if layer(module) < LAYERS.index("plugin") and "pytest" in imports(module)] == []
