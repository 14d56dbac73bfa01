"""Sweeps every application with and without each of its bugs: `make sweep-score [ARGS='APPLICATION…']`.

A bug is found if the sweep has a finding that it does not have for the correct version; likewise for a risk.
The output of each sweep is kept in .build/sweep-score. A false finding makes the exit code 1.
"""

import sys
import tempfile
from collections import Counter
from pathlib import Path

from projects import APPLICATIONS, AS_DOCUMENTED, CORRECT, ROOT, TRUE_FINDINGS, bugs, sweep_application

OUTPUTS = ROOT / ".build/sweep-score"


def sweep(application, bug):
    with tempfile.TemporaryDirectory() as folder:
        result = sweep_application(Path(folder), application, bug, **AS_DOCUMENTED)
    (OUTPUTS / f"{application}-{bug or 'correct'}.txt").write_text(result.output)
    return result


def score(application):
    """Yields the name, the verdict, its causes and the reruns of each version."""
    correct = sweep(application, None)
    false = correct.findings - TRUE_FINDINGS.get(application, set())
    yield application, "FALSE" if false else "correct", false, correct.reruns
    for bug in bugs(application):
        result = sweep(application, bug)
        findings, risks = result.findings - correct.findings, result.risks - correct.risks
        yield f"  {bug}", "found" if findings else "risk" if risks else "missed", findings or risks, result.reruns


def main(applications):
    if unknown := set(applications) - {*APPLICATIONS, *CORRECT}:
        sys.exit(f"unknown application {min(unknown)}; expected one of {', '.join(APPLICATIONS + CORRECT)}")
    OUTPUTS.mkdir(parents=True, exist_ok=True)
    totals = Counter()
    for application in applications:
        for name, verdict, causes, reruns in score(application):
            print(f"{name:32}{verdict:8}{reruns:4} reruns  {' '.join(sorted(causes))}", flush=True)
            totals.update({verdict: len(causes) if verdict == "FALSE" else 1, "reruns": reruns})
    print(f"Bugs: {totals['found']} found, {totals['risk']} only risks, {totals['missed']} missed.")
    print(f"False findings: {totals['FALSE']} in {len(applications)} correct applications. Reruns: {totals['reruns']}.")
    return 1 if totals["FALSE"] else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:] or APPLICATIONS + CORRECT))
