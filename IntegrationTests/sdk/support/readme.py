"""Takes the Python samples out of the README of the SDK."""

import ast
import builtins
import re
from dataclasses import dataclass

_HEADING_OR_BLOCK = re.compile(r"^#+ ([^\n]+)|^```(\w*)\n(.*?)^```", re.MULTILINE | re.DOTALL)


@dataclass(frozen=True)
class Sample:
    heading: str
    source: str


def samples(text):
    found, heading = [], ""
    for title, language, source in _HEADING_OR_BLOCK.findall(text):
        heading = title or heading
        if language == "python":
            found.append(Sample(heading, source))
    return found


def free_names(source):
    """The names that a sample uses and does not make itself."""
    tree, bound, free = ast.parse(source), set(dir(builtins)), []
    for node in ast.walk(tree):
        if isinstance(node, ast.alias):
            bound.add((node.asname or node.name).split(".")[0])
        elif isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store):
            bound.add(node.id)
        elif isinstance(node, ast.ExceptHandler) and node.name:
            bound.add(node.name)
    for node in ast.walk(tree):
        if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Load) and node.id not in bound:
            free.append(node.id)
    return set(free)
