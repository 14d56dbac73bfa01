"""Keeps the shell's variables from a subprocess. Its environment may be a copy from before the test had a world."""

import os
import subprocess
import sys
from collections.abc import Callable, Mapping
from functools import wraps
from typing import Any, Optional

__tracebackhide__ = True
#: A test may have replaced it by the time that it takes a world.
_POPEN = subprocess.Popen
Variables = Mapping[str, str]


class ShellSubprocesses:
    def __init__(self, replacement: Callable[[Variables], Optional[Variables]]) -> None:
        """`replacement` gets a subprocess's environment, and returns another one or None."""
        self._replacement = replacement
        self._watched: set[tuple[type, str]] = set()

    def watch(self) -> None:
        methods: list[tuple[type, str]] = [(_POPEN, "__init__")]
        if loop := getattr(sys.modules.get("uvloop"), "Loop", None):  # It does not use `Popen`.
            methods += [(loop, "subprocess_exec"), (loop, "subprocess_shell")]
        for owner, name in set(methods) - self._watched:
            setattr(owner, name, self._replacing(getattr(owner, name)))
        self._watched.update(methods)

    def _replacing(self, start: Callable[..., Any]) -> Callable[..., Any]:
        @wraps(start)
        def starting(*arguments: Any, **options: Any) -> Any:
            if variables := self._replacement(os.environ if options.get("env") is None else options["env"]):
                options["env"] = variables
            return start(*arguments, **options)

        return starting
