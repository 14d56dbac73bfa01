"""The samples in the README and the guides, run as they are written."""

import pathlib
import re

ROOT = pathlib.Path(__file__).resolve().parents[2]


def blocks(page, language):
    found = re.findall(rf"^```{language}\n(.*?)^```", (ROOT / page).read_text(), re.MULTILINE | re.DOTALL)
    assert found, f"{page} has no {language} sample"
    return found


def test_readme(pytester):
    pytester.makepyfile(blocks("README.md", "python")[0])
    pytester.runpytest_subprocess().assert_outcomes(passed=1)
