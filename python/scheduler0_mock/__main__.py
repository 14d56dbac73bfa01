"""`python -m scheduler0_mock ARGUMENTS` runs the bundled program, also when pip's script folder is not on the PATH."""

import os
import sys

from .binary import find_program
from .errors import ServerError


def main() -> None:
    try:
        program = find_program()
    except ServerError as error:
        sys.exit(f"scheduler0_mock: {error}")
    try:
        # Replaces this process, so that signals and the exit code are the program's own.
        os.execv(program, [program, *sys.argv[1:]])
    except OSError as error:
        sys.exit(f"scheduler0_mock: cannot run {program}: {error.strerror}")


if __name__ == "__main__":
    main()
