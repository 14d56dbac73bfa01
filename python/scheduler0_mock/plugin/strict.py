"""The failure message of a test that passed its assertions but has findings that its options forbid."""

from typing import Any

import pytest

from ..printing import printable


def fail_on(findings: list[Any], explains: bool = False) -> None:
    """Fails the test if there are any findings.

    `explains` adds each finding's details, for worlds that have no section in the test's failure report.
    """
    if not findings:
        return
    lines = []
    for name in dict.fromkeys(each["rule"] for each in findings):
        of_rule = [each for each in findings if each["rule"] == name]
        met = [each["name"] if each["name"] and each["kind"] != "ignored" else each["sentence"] for each in of_rule]
        if name == "default":
            names = ", ".join(dict.fromkeys(each["name"] for each in of_rule))
            lines.append(f"{names}: the test passed, but it does not show that the code works in production")
            continue
        lines.append(f"{', '.join(dict.fromkeys(met))}: the test passed, but --scheduler0-mock-{name} is on")
    lines += [f"  {each['sentence']}" for each in findings if each["kind"] == "unused"]
    details = [each for each in findings if explains or each["kind"] == "hazard" or each["rule"] == "default"]
    for each in [each for each in details if each["kind"] != "unused"]:
        if each["rule"] == "default" and not explains:
            lines += [f"  {text}" for text in (each["sentence"], each["advice"]) if text]
            continue
        lines.append(f"  in {each.get('source') or 'the default world'}: {each['sentence']}")
        lines += [f"      {each['advice']}"] if each.get("advice") else []
    for cause in dict.fromkeys(each["name"] for each in findings if each["name"]):
        lines.append(f'If that is meant, add @pytest.mark.scheduler0_mock(accept_difference="{cause}")')
        lines.append(f"  or --scheduler0-mock-accept-difference {cause}")
    raise pytest.fail.Exception(printable("\n".join(lines)), pytrace=False)
