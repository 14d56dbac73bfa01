"""Where the server's program is."""

import os
import shutil
import sysconfig
from importlib import metadata
from pathlib import Path
from typing import Iterator, Optional

from .errors import ServerError

NAME = "scheduler0-mock"


def find_program(given: Optional[str] = None) -> str:
    """The program that was given, or that SCHEDULER0_MOCK_BINARY names, or that came with this package."""
    given = given or os.environ.get("SCHEDULER0_MOCK_BINARY")
    if given:
        if not os.path.isfile(given):
            raise ServerError(f"there is no {NAME} at {given}")
        return os.path.abspath(given)
    places = list(dict.fromkeys(_places()))
    for place in places:
        if place.is_file():
            return str(place)
    found = shutil.which(NAME)
    if found:
        return found
    looked = ", ".join(map(str, places))
    raise ServerError(f"no {NAME} found in {looked} or on the PATH: install the wheel, or set SCHEDULER0_MOCK_BINARY")


def _places() -> Iterator[Path]:
    # What pip has written down is right for every way of installing but `--target`, which moves things afterwards.
    try:
        for file in metadata.files(NAME) or []:
            if file.name == NAME:
                yield Path(str(file.locate())).resolve()
    except metadata.PackageNotFoundError:
        pass
    yield Path(__file__).parents[1] / "bin" / NAME
    yield Path(sysconfig.get_path("scripts")) / NAME
