"""Runs the samples of the REST API's documentation as they stand there, each block in a world of its own.

They call http://localhost:5000; a shell function named `curl` takes them to the server under test. Their order is such
that each speaks of something that is there.

Usage: SCHEDULER0_MOCK_BINARY=PROGRAM samples.py
"""

import os
import pathlib
import re
import subprocess
import sys

HERE = pathlib.Path(__file__).parent
SHELL = """
address=${SCHEDULER0_BASE_URL#http://}
curl() { command curl --silent --show-error --max-time 20 --connect-to "localhost:5000:$address" \\
    --write-out '\\n%{http_code}\\n' "$@"; }
"""


def main():
    program = os.environ["SCHEDULER0_MOCK_BINARY"]
    failed = 0
    for block in (HERE / "samples.sh").read_text(encoding="utf-8").split("\n## ")[1:]:
        title, script = block.split("\n", 1)
        end = subprocess.run(
            [program, "exec", "--log-level", "error", "--", "bash", "-c", SHELL + script],
            capture_output=True, text=True, timeout=60,
        )  # fmt: skip
        statuses = re.findall(r"^(\d{3})$", end.stdout, re.MULTILINE)
        expected = script.count("curl ")
        works = len(statuses) == expected and all(status[0] == "2" for status in statuses)
        print(f"  {'works' if works else 'FAILS'}  {title}: {' '.join(statuses)}")
        if not works:
            failed += 1
            print(end.stdout, end.stderr)
    sys.exit(failed > 0)


if __name__ == "__main__":
    main()
