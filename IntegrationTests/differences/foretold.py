"""Whether the reported differences predict the failures under `--profile server`. Both sides are the mock.

The tests of a small service run against the documented profile, then against `--profile server`. Then each test runs
again with those quirks alone that it was told of: it must end as it did under the whole profile, so the list was complete.
And once with each of them alone: something must come out otherwise, so none was told for nothing.

Usage: SCHEDULER0_MOCK_BINARY=PROGRAM foretold.py [--api-level LEVEL]; the Python that runs it has the client and pytest.
"""

import argparse
import json
import os
import pathlib
import subprocess
import sys
import tempfile

PROGRAM = os.environ["SCHEDULER0_MOCK_BINARY"]
FOLDER = pathlib.Path(__file__).parent
# How many quirks one test can be told of, at most, before this is a fault of its own.
MOST = 12


def run(arguments, options, quirks=None):
    """The outcome of each test."""
    with tempfile.TemporaryDirectory() as scratch:
        file = pathlib.Path(scratch, "outcomes.json")
        environment = os.environ | {
            "REMINDERS_OUTCOMES": str(file), "REMINDERS_QUIRKS": json.dumps(quirks or {}), "PYTHONDONTWRITEBYTECODE": "1",
            "SCHEDULER0_MOCK_PROFILE": "documented",
        }  # fmt: skip
        command = [PROGRAM, "exec", "--log-level", "error", "--api-level", arguments.api_level, *options, "--"]
        tests = [sys.executable, "-m", "pytest", "-q", "-p", "no:cacheprovider", str(FOLDER)]
        end = subprocess.run(command + tests, env=environment, capture_output=True, text=True, timeout=300)
        if not file.exists():
            sys.exit(f"the tests did not run:\n{end.stdout}\n{end.stderr}")
        outcomes = json.loads(file.read_text())
        for test in outcomes.values():  # The profile `server` does not have this quirk.
            test["told"] = [quirk for quirk in test["told"] if quirk != "update-replaces-job"]
        return outcomes


def check(arguments):
    faults = []
    documented = run(arguments, [])
    server = run(arguments, ["--profile", "server"])
    faults += [f"{name}: red under the documents:\n{test['error']}" for name, test in documented.items() if not test["passed"]]
    told = {name: test["told"] for name, test in documented.items()}
    assert max(map(len, told.values())) <= MOST, told

    explained = run(arguments, [], told)
    for name, test in server.items():
        if explained[name]["passed"] != test["passed"]:
            there = "green" if test["passed"] else f"red ({test['error']})"
            faults.append(f"{name}: {there} under --profile server, but not by {told[name] or 'anything told'}")
        if set(test["told"]) - {"cron-seconds-first"}:
            faults.append(f"{name}: told under --profile server: {test['told']}")

    for number in range(max(map(len, told.values()))):
        alone = {name: [quirks[number]] for name, quirks in told.items() if number < len(quirks)}
        ended = run(arguments, [], alone)
        for name, (quirk,) in alone.items():
            if ended[name]["outcome"] == documented[name]["outcome"]:
                faults.append(f"{name}: {quirk} was told, and changes nothing")

    red = [name for name, test in server.items() if not test["passed"]]
    for name in server:
        print(f"  {'red  ' if name in red else 'green'} {name}: {', '.join(told[name]) or '-'}")
    print(f"{len(server)} tests, {len(red)} of them fail under the mock's --profile server; {len(faults)} wrong predictions")
    return faults


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--api-level", default="1.2")
    faults = check(parser.parse_args())
    for fault in faults:
        print(fault)
    sys.exit(bool(faults))


if __name__ == "__main__":
    main()
