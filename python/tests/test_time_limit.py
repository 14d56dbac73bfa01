"""The sweep's time limit ends a rerun without harming the process."""

import queue
import sys

import pytest

from scheduler0_mock.sweep.failures import VariantTimeout
from scheduler0_mock.sweep.time_limit import time_limit


def poll(pool, started):
    started.append(True)
    while True:
        pool.put(None)
        pool.get()
        for _ in range(1000):
            pass


@pytest.mark.parametrize("profiler", [None, lambda *_: None])
def test_an_interrupt_leaves_no_queue_locked(profiler):
    for _ in range(200):
        pool, started = queue.LifoQueue(), []
        try:
            with pytest.raises(VariantTimeout), time_limit(0.005, started.__len__):
                sys.setprofile(profiler)
                poll(pool, started)
        finally:
            sys.setprofile(None)
        assert not pool.mutex.locked()


def test_a_thread_that_waits_for_a_queue_is_interrupted():
    with pytest.raises(VariantTimeout), time_limit(0.05, lambda: True):
        queue.Queue().get(timeout=60)
