"""Keeps `time.monotonic()` running under time-machine 2, the newest release for Python 3.9.

That release stops the monotonic clock too, so `asyncio.sleep` and every timeout would wait for ever.
"""

import time
from inspect import isbuiltin


def keep_running() -> bool:
    """Undoes that part of time-machine's patch for the rest of the process, so that the clock never jumps.

    It returns False, and writes nothing, if the interpreter's memory does not have the expected layout.
    """
    import ctypes

    import time_machine

    if not hasattr(time_machine.escape_hatch.time, "monotonic"):
        return True

    def implementation(builtin: object) -> ctypes.c_void_p:
        """Returns the built-in's C function pointer, `m_ml->ml_meth`, which time-machine replaces.

        Patching the module instead would miss code that uses `from time import …`.
        """
        definition = ctypes.c_size_t.from_address(id(builtin) + object.__basicsize__).value
        return ctypes.c_void_p.from_address(definition + ctypes.sizeof(ctypes.c_void_p))

    pairs = [(time.monotonic, time.perf_counter), (time.monotonic_ns, time.perf_counter_ns)]
    pairs = [pair for pair in pairs if all(map(isbuiltin, pair))]  # A test may have replaced a function.
    # The C API can read that pointer, although it cannot write it.
    read = ctypes.PYFUNCTYPE(ctypes.c_void_p, ctypes.py_object)(("PyCFunction_GetFunction", ctypes.pythonapi))
    if any(implementation(each).value != read(each) for pair in pairs for each in pair):
        return False
    for stopped, running in pairs:
        implementation(stopped).value = implementation(running).value
    return True
