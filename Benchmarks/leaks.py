"""The rule by which the soak test finds a leak."""

import statistics
from collections.abc import Sequence

#: Memory moves by this much without a leak, because a recording grows by 8 MiB and then drops its oldest steps.
ALLOWED_MEBIBYTES = 12


def growth(mebibytes: Sequence[float]) -> float:
    """How much more memory the last third of the samples has than the first. Medians ignore a single peak."""
    third = len(mebibytes) // 3
    return statistics.median(mebibytes[-third:]) - statistics.median(mebibytes[:third])


def is_leak(mebibytes: Sequence[float]) -> bool:
    """Judges samples that were taken after equal amounts of work, once the logs were full."""
    return growth(mebibytes) > ALLOWED_MEBIBYTES
