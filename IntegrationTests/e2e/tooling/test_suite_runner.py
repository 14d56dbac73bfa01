"""`.ci/suites.py`, which runs the suites of `make test`."""

import sys

from support.checkout import ROOT
from support.client_packages import run

MAKEFILE = f"""
CASES = <testsuite><testcase/><testcase/><testcase><skipped/></testcase></testsuite>
good: ; @echo quiet details; echo '$(CASES)' >results/$@/a.xml
bad: ; @echo loud details; bash "{ROOT}/.ci/script-test" results/$@/a.xml false
crashed: ; @echo '$(CASES)' >results/$@/a.xml; false
empty: ; @true
named: ; @echo '<testcase classname="Tea" name="boils()"><failure/></testcase>' >results/$@/a.xml
"""


def test_the_run_ends_with_counts_and_shows_only_the_details_of_failures(tmp_path):
    def suites(*names):
        return run(tmp_path, sys.executable, ROOT / ".ci/suites.py", "--results=results", *names)

    (tmp_path / "Makefile").write_text(MAKEFILE)
    code, output = suites("good")
    assert (code, output.splitlines()[-1]) == (0, "2 passed, 0 failed, 1 skipped")
    assert "quiet details" in (tmp_path / "results/good/output.log").read_text()
    (tmp_path / "results/good").rename(tmp_path / "results/empty")  # The results of an earlier run do not count.
    code, output = suites("good", "bad", "crashed", "empty")
    assert (code, output.splitlines()[-1]) == (1, "4 passed, 3 failed, 2 skipped")
    assert "empty: FAILED, because it ran no test" in output
    assert "loud details" in output and "quiet details" not in output
    code, output = suites("--earlier=crashed never", "good")
    assert (code, output.splitlines()[-1]) == (1, "4 passed, 2 failed, 2 skipped")
    assert "never: FAILED, because it did not run" in output
    assert "FAILED in named: Tea.boils()\n\nsuite " in suites("named", "good")[1]
