"""A world has the same calls in all four packages, and the manual lists them."""

import re

import pytest
from support.checkout import ROOT

from scheduler0_mock import World


def declared(files, pattern):
    return {name for file in ROOT.glob(files) for name in re.findall(pattern, file.read_text(), re.MULTILINE)}


(NODE_TYPE,) = declared("node/index.d.ts", r"interface World\b((?s:.*?))^}")
CALLS = {
    "python": {name for name in vars(World) if not name.startswith("_")},
    "go": declared("go/*.go", r"^func \(w \*World\) ([A-Z]\w*)"),
    "node": declared("node/world.js", r"^  (?:async )?(\w+)\(") & set(re.findall(r"\n  (\w+)[(<]", NODE_TYPE)),
    "swift": declared("Sources/Scheduler0Testing/**/*.swift", r"(?:struct|extension) TestWorld(?::.*)? {((?s:.*?))^}"),
}
CALLS["swift"] = set(re.findall(r"\n    public func (\w+)", "".join(CALLS["swift"])))
PAGES = {"python": "python.md", "go": "go-and-node.md", "node": "go-and-node.md", "swift": "swift.md"}
#: The calls that not every package has. The others use an argument, a property or `call` instead.
NOT_EVERYWHERE = """
    advance_async advanceTo AdvanceWithWorkers AdvanceToWithWorkers api begin ca_file client clock deliver deliver_to
    deliverRequests DeliverWithSecret differences environment faults For load reset schedule settings snapshot state
    tick unfreeze upcoming
"""


def plain(names):
    return {name.replace("_", "").lower() for name in names}


@pytest.mark.parametrize("package", CALLS)
def test_a_package_has_the_calls_of_the_others(package):
    shared = plain(set().union(*CALLS.values())) - plain(NOT_EVERYWHERE.split())
    assert "checkdecoded" in shared
    assert shared - plain(CALLS[package]) == set()


@pytest.mark.parametrize("package", CALLS)
def test_the_manual_lists_the_calls(package):
    listed = declared(f"docs/reference/{PAGES[package]}", r"[`.](\w+)[(` ]")
    assert CALLS[package] - listed - {"begin"} == set()  # Only the plugin calls `begin`.
