"""No name of a release may disappear. Each release's listing has the names that the others lack."""

import pytest
from support.public_names import LISTERS
from support.released_files import RELEASES

ROOT = RELEASES.parents[1]


def lines(pattern):
    return {line for file in RELEASES.glob(pattern) for line in file.read_text().splitlines()}


@pytest.mark.parametrize("kind", LISTERS)
def test_released_names_still_exist(kind):
    released = lines(f"*/{kind}.txt")
    assert released
    missing = released - LISTERS[kind](ROOT) - lines("exceptions.txt")
    assert not missing, "Keep these as deprecated aliases:\n" + "\n".join(sorted(missing))
