"""The CI recipes that run pytest under `scheduler0-mock exec`."""

import pathlib
import sys

import pytest

from scheduler0_mock.binary import find_program


@pytest.mark.parametrize("recipe", ["--profile=server", "--fail-on-differences"])
@pytest.mark.parametrize("spec, exit_code", [("0 0 16 * * *", 0), ("0 16 * * *", 1)])
def test_the_readme_test_needs_six_fields(pytester, recipe, spec, exit_code):
    sample = (pathlib.Path(__file__).parents[2] / "README.md").read_text().split("```python\n")[1].split("```")[0]
    pytester.makepyfile(sample.replace("0 0 16 * * *", spec))
    result = pytester.run(find_program(), "exec", recipe, "--", sys.executable, "-m", "pytest")
    assert result.ret == exit_code
    assert "no requests" not in result.stderr.str()
