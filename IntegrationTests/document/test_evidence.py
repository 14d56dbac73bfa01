"""Every rule that names its evidence names a section that docs/evidence has."""

import re
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
EVIDENCE = ROOT / "docs/evidence"
NUMBERED = ["server-behaviour", "sdk-behaviour", "schedule-language", "flask-apscheduler", "observed"]


def sections(text):
    """The numbers of headings, and of the items of numbered lists below them: item 4 of section 7 is 7.4."""
    found, heading = set(), ""
    for line in text.splitlines():
        if match := re.match(r"#+ (\d+(?:\.\d+)*)", line):
            heading = match[1]
            found.add(heading)
        elif match := re.match(r"(\d+)\. ", line):
            found.add(f"{heading}.{match[1]}")
    return found


def comments():
    """(place, text) of each run of comment lines in the Swift sources, joined as one text."""
    for path in sorted(p for folder in ("Sources", "Tests", "IntegrationTests") for p in (ROOT / folder).rglob("*.swift")):
        start, run = 0, []
        for number, line in enumerate([*path.read_text().splitlines(), ""], 1):
            if line.lstrip().startswith("//"):
                start = start if run else number
                run.append(line.strip().lstrip("/").strip())
            elif run:
                yield f"{path.relative_to(ROOT)}:{start}", " ".join(run)
                run = []


class Evidence(unittest.TestCase):
    def test_numbered_sections_exist(self):
        known = {name: sections((EVIDENCE / f"{name}.md").read_text()) for name in NUMBERED}
        citations = 0
        for place, text in comments():
            for name, number in re.findall(rf"({'|'.join(NUMBERED)}) (\d+(?:\.\d+)*)", text):
                citations += 1
                with self.subTest(place):
                    self.assertIn(number, known[name], f"{place}: docs/evidence/{name}.md has no section {number}")
        self.assertGreater(citations, 100)

    def test_product_decisions_exist(self):
        decisions = (EVIDENCE / "product-decisions.md").read_text().replace("`", "").lower()
        citations = 0
        for place, text in comments():
            for cited in re.findall(r"product decisions, ([^.;()]+)", text):
                term = re.split(r", | and ", cited.replace("`", "").replace("/__admin/", ""))[0].strip().lower()
                term = re.sub(r"^(get|put|post|delete) ", "", term)
                term = re.sub(r"^section (\d+)$", r"## \1", term)
                citations += 1
                with self.subTest(place):
                    self.assertTrue(term in decisions, f"{place}: no decision has the words {term!r}")
        self.assertGreater(citations, 10)


if __name__ == "__main__":
    unittest.main()
