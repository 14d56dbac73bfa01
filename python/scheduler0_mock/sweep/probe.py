"""A probe checks that a private interface still works, by trying it on a case with a known result."""

from collections.abc import Callable
from functools import lru_cache


def probe(check: Callable[[], object]) -> Callable[[], bool]:
    """Runs the check at its first call only. An exception counts as a failure."""

    @lru_cache(maxsize=None)
    def passes() -> bool:
        try:
            return bool(check())
        except Exception:
            return False

    return passes
