"""Keeps the shell's variables from a subprocess. Its environment may be a copy from before the test had a world."""

import os
import subprocess
import sys
from collections.abc import Callable, Mapping
from typing import Any, Optional

from ..receivers.patching import call_before

#: A test may have replaced it by the time that it takes a world.
_POPEN = subprocess.Popen
Variables = Mapping[str, str]


class ShellSubprocesses:
    def __init__(self, replacement: Callable[[Variables], Optional[Variables]]) -> None:
        """`replacement` gets a subprocess's environment, and returns another one or None."""
        self._replacement = replacement

    def watch(self) -> None:
        call_before(_POPEN, "__init__", self._replace)
        if loop := getattr(sys.modules.get("uvloop"), "Loop", None):  # It does not use `Popen`.
            call_before(loop, "subprocess_exec", self._replace)
            call_before(loop, "subprocess_shell", self._replace)

    def _replace(self, arguments: list[Any], options: dict[str, Any]) -> None:
        if variables := self._replacement(os.environ if options.get("env") is None else options["env"]):
            options["env"] = variables
