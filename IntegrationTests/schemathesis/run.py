"""Sends generated requests, valid and invalid, to the mock. No response may be a server error or violate the document.

The program is SCHEDULER0_MOCK_BINARY. The seed is fixed.
SCHEMATHESIS_EXAMPLES sets the number of examples per operation and phase.
"""

import json
import os
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path

from scheduler0_mock import Server

REPOSITORY = Path(__file__).resolve().parents[2]
OPTIONS = (
    "--checks not_a_server_error,status_code_conformance,content_type_conformance,response_schema_conformance"
    " --phases examples,coverage,fuzzing --mode all --seed 20260101 --generation-database none"
    " --request-timeout 35 --continue-on-failure --warnings off --no-color"
).split()
# The operator's login, because the run deletes and archives credentials.
LOGIN = ["--auth", "username:password", "--header", "X-Peer: cmd", "--header", "X-Account-ID: 123"]


def passes(document, url, excluded, folder, login=()):
    """Runs in an empty folder, because schemathesis would repeat the findings that it has stored there."""
    command = [Path(sys.executable).with_name("schemathesis"), "run", document, "--url", url, *login, *OPTIONS]
    command += ["--max-examples", os.environ.get("SCHEMATHESIS_EXAMPLES", "10")]
    command += [f"--exclude-operation-id={name}" for name in excluded]
    return subprocess.run(command, cwd=folder, check=False).returncode == 0


def control_document(folder):
    """The control API without the parameter that makes a list wait for rows."""
    document = json.loads((REPOSITORY / "Sources/MockCore/Control/control.json").read_text())
    for item in document["paths"].values():
        for operation in item.values():
            if isinstance(operation, dict) and "parameters" in operation:
                operation["parameters"] = [
                    one for one in operation["parameters"] if one.get("$ref") != "#/components/parameters/Within"
                ]
    path = folder / "control.json"
    path.write_text(json.dumps(document))
    return path


def main(folder):
    (folder / "backups").mkdir()
    # The default profile returns some of the real server's 500s.
    server = Server(
        backup_dir=folder / "backups", now="2026-01-01T00:00:00Z", deliveries="simulated", profile="documented")
    with server:
        # After any of these three, the node would reject every write.
        excluded = ["resetRaft", "removeSelf", "transferLeadership"]
        api = passes(REPOSITORY / "openapi.json", f"{server.url}/worlds/api/api/v1", excluded, folder, LOGIN)
        # An advance of thousands of years and the event stream are meant to take long.
        excluded = ["advanceClock", "listenToEvents"]
        control = passes(control_document(folder), f"{server.url}/worlds/control/__admin", excluded, folder)
        code = server.stop()
    lines = server.log.splitlines()
    if code:
        print(f"schemathesis: the server ended with exit code {code}", *lines[-20:], sep="\n")
    violations = Counter(line.partition(" ")[2][:300] for line in lines if "contract violation" in line.lower())
    for line, count in violations.most_common(20):
        print(f"schemathesis: the server logged {count} times: {line}")
    return api and control and code == 0 and not violations


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as scratch:
        passed = main(Path(scratch))
    print("schemathesis: passed" if passed else "schemathesis: FAILED")
    sys.exit(0 if passed else 1)
