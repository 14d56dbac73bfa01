"""A server that is started from the command line."""

import os
import subprocess
from contextlib import contextmanager


@contextmanager
def listening(program, *arguments, **variables):
    """Starts the program, and yields the URL in its line about listening."""
    command = [program, *map(str, arguments)]
    with subprocess.Popen(command, env={**os.environ, **variables}, stdout=subprocess.PIPE, text=True) as process:
        try:
            yield next(line for line in process.stdout if "listening on" in line).split()[-1]
        finally:
            process.terminate()
