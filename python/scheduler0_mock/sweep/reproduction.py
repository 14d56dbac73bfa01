"""The command that reproduces a finding: this run's command line, for one test and one variant."""

import os
import re
import shlex
import sys
from collections.abc import Sequence
from itertools import chain, takewhile
from typing import TYPE_CHECKING

import pytest

from ..plugin.options import EXEC
from .options import PARSERS

if TYPE_CHECKING:
    from ..world import World

#: Any project may define options that its tests need, so a long option is repeated unless it is one of these.
_LEFT_OUT = re.compile(
    r"""
    # They start a sweep, or judge the whole run.
    scheduler0-mock-(sweep(?!-timeout).*|strict|fail-on-.*|min-.*|skip-.*|accept-.*|save)
    # They choose, repeat or distribute tests.
    |pyargs|deselect|ignore(-glob)?|lf|ff|nf|lfnf|last-failed.*|(failed|new)-first|sw(-.*)?|stepwise.*|exitfirst|maxfail
    |numprocesses|maxprocesses|dist|tx|splits|group|shard-id|num-shards|test-group.*|testmon.*|reruns.*|retries
    # They only change the output.
    |verbose|verbosity|quiet|tb|color|no-header|no-summary|durations.*
    # They would overwrite this run's files, or publish a result.
    |cov(-.*)?|junit.*|.*allure.*|log-file.*|debug|basetemp|cache-clear|store-durations|ddtrace|reportportal
    |json-report.*|(.*-)?(report|results?|output|html|xml|csv|ctrf)(-(file|dir|path|log))?
    """,
    re.VERBOSE,
)
#: A project's own short option does not show whether its value is a secret, so only these are repeated.
_REPEATED_SHORT = ("-c", "-o", "-p", "-W")


def name_of(item: pytest.Item) -> str:
    """Returns the test's ID as pytest takes it in the current directory."""
    _, separator, name = item.nodeid.partition("::")
    return os.path.relpath(item.path, item.config.invocation_params.dir) + separator + name


def command(item: pytest.Item, added: list[str], planner: "World") -> str:
    config = item.config
    own = [sys.argv[0], *map(str, config.invocation_params.args)]
    program, *given = getattr(config, "workerinput", {}).get("mainargv") or own
    words = ["python", "-m", "pytest"] if program.endswith("__main__.py") else ["pytest"]
    repeated = list(filter(_is_repeated, _options(given, PARSERS[config.pluginmanager])))
    words += [name_of(item), *chain(*_without_secrets(repeated, planner)), *added]
    outer = config.stash[EXEC].get("command")
    return shlex.join([*outer, "--", *words] if outer else words)


def _options(arguments: Sequence[str], parser: pytest.Parser) -> list[list[str]]:
    """Splits a command line into its options, each with its values. The paths of tests are left out."""
    options: list[list[str]] = []
    takes_values = False
    for index, word in enumerate(takewhile(lambda each: each != "--", arguments)):
        if re.match(r"-\D", word):
            options.append([word])
            takes_values = True
        elif takes_values := takes_values and not _is_path(arguments, index, parser):
            options[-1].append(word)
    return options


def _is_repeated(option: list[str]) -> bool:
    name = option[0].partition("=")[0]
    return not _LEFT_OUT.fullmatch(name[2:]) if name.startswith("--") else name.startswith(_REPEATED_SHORT)


def _without_secrets(options: list[list[str]], planner: "World") -> list[list[str]]:
    """The command is printed, so it leaves out each option in which the server suspects a secret."""
    secret = planner.call("POST", "sweep/secrets", {"options": options})["secret"]
    return [each for each, is_secret in zip(options, secret) if not is_secret]


def _is_path(arguments: Sequence[str], index: int, parser: pytest.Parser) -> bool:
    """Asks pytest's parser whether the argument at `index` is a test's path and not an option's value.

    The argument gets a suffix that identifies it in the result, because the same word may occur twice.
    """
    if arguments[index].startswith("@"):  # pytest reads more arguments from this file.
        return True
    marked = arguments[index] + "/./"
    try:
        known, others = parser.parse_known_and_unknown_args([*arguments[:index], marked, *arguments[index + 1 :]])
    except Exception:  # An option's own converter has rejected the marked word as its value.
        return False
    return marked in known.file_or_dir + others
