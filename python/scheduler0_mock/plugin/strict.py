"""Which findings fail a test, and what it is told."""

from typing import Any

import pytest

from ..printing import printable
from .options import accepted_differences, is_on, is_switched_on, option


class Gate:
    """The options of one test, or of one of its worlds."""

    def __init__(self, config: pytest.Config, options: dict[str, Any]) -> None:
        #: The kinds of findings that fail the test, each with the option that says so.
        self.forbidden: dict[str, str] = {}
        if is_switched_on("strict", options, config):
            self.forbidden = dict.fromkeys(["difference", "request", "response"], "strict")
        if is_on(option(config, "fail_on_ignored")):
            self.forbidden["ignored"] = "fail-on-ignored"
        if not options.get("audit", True):
            self.forbidden = {}
        self.accepted = accepted_differences(config, options)

    def violations(self, report: Any) -> list[tuple[str, Any]]:
        """The findings of a report that are forbidden, each with the option that says so."""
        return [
            (self.forbidden[each["kind"]], each)
            for each in report["findings"]
            if each["kind"] in self.forbidden and not (each["kind"] == "difference" and each["cause"] in self.accepted)
        ]


def fail_on(violations: list[tuple[str, Any]], explains: bool = False) -> None:
    """With `explains` it also says what the failure report would, for a world that has none."""
    if not violations:
        return
    lines = []
    for name in dict(violations):
        met = [each["cause" if each["kind"] == "difference" else "sentence"] for by, each in violations if by == name]
        lines.append(f"{', '.join(dict.fromkeys(met))}: the test passed, but --scheduler0-mock-{name} is on")
    for _, each in violations if explains else ():
        lines.append(f"  in {each.get('source') or 'the default world'}: {each['sentence']}")
        lines += [f"      {each['advice']}"] if each.get("advice") else []
    for cause in dict.fromkeys(each["cause"] for _, each in violations if each["kind"] == "difference"):
        lines.append(f'To accept {cause}: @pytest.mark.scheduler0_mock(accept_difference="{cause}")')
        lines.append(f"  or --scheduler0-mock-accept-difference {cause}")
    raise pytest.fail.Exception(printable("\n".join(lines)), pytrace=False)
