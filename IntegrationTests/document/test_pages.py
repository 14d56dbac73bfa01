"""README, CONTRIBUTING and the pages under docs/ lead somewhere: to pages that exist, headings that are there, and files
of the source that still have the name they are called by."""

import pathlib
import re
import subprocess
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
FOR_CONTRIBUTORS = [ROOT / "CONTRIBUTING.md", *sorted(ROOT.glob("docs/contributing/*.md"))]
FILES = subprocess.check_output(["git", "ls-files"], cwd=ROOT, text=True).splitlines()
PAGES = [ROOT / name for name in FILES if name.endswith(".md")]
LINK = re.compile(r"\]\((?!https?:)([^)#\s]*)(?:#([^)\s]*))?\)")
FILE = re.compile(r"`([\w+/.-]+(?:\.swift|\.py|\.json|/))`")
# Places in a user's own project, or on a server.
FOREIGN = {"config.json", "conftest.py", "/__admin/openapi.json"}


def anchors(page: pathlib.Path) -> set[str]:
    headings = re.findall(r"^#+ (.+)$", page.read_text(), re.MULTILINE)
    return {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in headings}


class PagesTest(unittest.TestCase):
    def test_links_lead_somewhere(self):
        for page in PAGES:
            for path, anchor in LINK.findall(page.read_text()):
                target = (page.parent / path).resolve() if path else page
                with self.subTest(page=page.name, link=f"{path}#{anchor}"):
                    self.assertTrue(target.exists())
                    if anchor and target.suffix == ".md":
                        self.assertIn(anchor, anchors(target))

    def test_messages_and_comments_name_pages_that_exist(self):
        command = ["git", "grep", "-Ioh", r"docs/[a-z/-]*\.md", "--", ":!*.md", ":!Fixtures"]
        named = set(subprocess.check_output(command, cwd=ROOT, text=True).split())
        self.assertEqual(named - set(FILES), set())

    def test_files_of_the_source_have_their_names(self):
        files = [f"/{name}" for name in FILES]
        for page in FOR_CONTRIBUTORS:
            for name in FILE.findall(page.read_text()):
                if name in FOREIGN:
                    continue
                with self.subTest(page=page.name, name=name):
                    found = (f"/{name}" in file if name.endswith("/") else file.endswith(f"/{name}") for file in files)
                    self.assertTrue(any(found))


if __name__ == "__main__":
    unittest.main()
