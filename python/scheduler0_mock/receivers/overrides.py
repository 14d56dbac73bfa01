"""Reads from its source whether a `__call__(self, *args)` needs all the arguments of the method that it overrides."""

import ast
import inspect
import textwrap
from enum import Enum
from typing import Any


class Use(Enum):
    #: It unpacks that many arguments, or passes them unchanged to the inherited `__call__`.
    NEEDS_ALL = 1
    #: It passes them unchanged to another callable, or its source cannot be read.
    UNKNOWN = 2
    #: It supplies arguments itself, or does not use them all.
    NEEDS_FEWER = 3


def use_of_arguments(method: Any, count: int) -> Use:
    """`count` is the number of arguments that the inherited method requires."""
    if hasattr(method, "__wrapped__"):  # A decorator may supply arguments.
        return Use.UNKNOWN
    try:
        function = ast.parse(textwrap.dedent(inspect.getsource(method))).body[0]
    except (OSError, TypeError, SyntaxError):
        return Use.UNKNOWN
    if not isinstance(function, (ast.FunctionDef, ast.AsyncFunctionDef)):
        return Use.UNKNOWN
    if not function.args.vararg:
        return Use.NEEDS_FEWER
    args, nodes = function.args.vararg.arg, list(ast.walk(function))
    if _may_add_arguments(function.args, nodes):
        return Use.NEEDS_FEWER
    calls = [each for each in nodes if isinstance(each, ast.Call) and _passes_on(each, args, function.args)]
    if any(ast.unparse(each.func).endswith(".__call__") for each in calls):
        return Use.NEEDS_ALL
    if any(_takes_last(each, args, count) for each in nodes):
        return Use.NEEDS_ALL
    return Use.UNKNOWN if calls else Use.NEEDS_FEWER


def _may_add_arguments(parameters: ast.arguments, nodes: list[ast.AST]) -> bool:
    """Whether the method counts or replaces its `*args`, or does more with its `**kwargs` than pass them on."""
    args, kwargs = (each.arg if each else "" for each in (parameters.vararg, parameters.kwarg))
    names = [each for each in nodes if isinstance(each, ast.Name)]
    passed = [each.value for each in nodes if isinstance(each, ast.keyword) and each.arg is None]
    return (
        any(each.id == args and isinstance(each.ctx, ast.Store) for each in names)
        or any(each.id == kwargs and each not in passed for each in names)
        or any(isinstance(each, ast.Call) and ast.unparse(each) == f"len({args})" for each in nodes)
    )


def _passes_on(call: ast.Call, args: str, parameters: ast.arguments) -> bool:
    """Whether the call gets `*args`, and nothing else but `self` and `**kwargs`."""
    own = [each.arg for each in (*parameters.posonlyargs, *parameters.args)]
    given = [ast.unparse(each) for each in call.args]
    is_unbound = not ast.unparse(call.func).startswith("super(") and given == [*own, f"*{args}"]
    kwargs = f"**{parameters.kwarg.arg}" if parameters.kwarg else None
    return (given == [f"*{args}"] or is_unbound) and all(ast.unparse(each) == kwargs for each in call.keywords)


def _takes_last(node: ast.AST, args: str, count: int) -> bool:
    """Whether the node is `a, b = args` or `args[1]`, for a count of two."""
    if isinstance(node, ast.Assign) and ast.unparse(node.value) == args:
        names = getattr(node.targets[0], "elts", [])
        return sum(not isinstance(each, ast.Starred) for each in names) == count
    return isinstance(node, ast.Subscript) and ast.unparse(node) == f"{args}[{count - 1}]"
