#!/usr/bin/env python3
"""Writes zones.txt, the time zones that are compiled into the program, from the package `tzdata`.

    pip install --upgrade tzdata && python3 Fixtures/zones/update.py

A line is a zone: its names; the offset it began with, then `second offset` for each change of its clocks; the yearly
rule in force after the last of them, if there is one: `standard daylight start end`. Offsets are seconds ahead of UTC,
seconds count from 1970, start and end are `month.week.weekday/second` as in POSIX's TZ, by the clock that is left.
The last part has `offset abbreviation` for each offset, with the abbreviation that was used last.
"""

import pathlib
import re
import struct
from importlib import metadata, resources


def offset_changes(file: bytes) -> "tuple[list[str], str, dict[int, str]]":
    """The changes of offset in a TZif file (RFC 8536), its footer, and the abbreviation of each offset."""

    def header(start: int) -> "tuple[int, ...]":
        assert file[start : start + 4] == b"TZif" and file[start + 4] >= ord("2")
        return struct.unpack_from(">6l", file, start + 20)

    isut, isstd, leap, times, types, chars = header(0)
    start = 44 + times * 5 + types * 6 + chars + leap * 8 + isstd + isut
    isut, isstd, leap, times, types, chars = header(start)
    start += 44
    seconds = struct.unpack_from(f">{times}q", file, start)
    kinds = file[start + 8 * times : start + 9 * times]
    start += 9 * times
    offsets = [struct.unpack_from(">lBB", file, start + 6 * kind)[0] for kind in range(types)]
    footer = file[start + types * 6 + chars + leap * 12 + isstd + isut :].decode().strip()

    offset = offsets[0]
    changes = [str(offset)]
    for second, kind in zip(seconds, kinds):
        # The last one counts in any case: the yearly rule is in force after it.
        if offsets[kind] != offset or second == seconds[-1]:
            offset = offsets[kind]
            changes.append(f"{second} {offset}")
    letters = file[start + types * 6 :]
    names = {offsets[kind]: letters[file[start + 6 * kind + 5] :].split(b"\0")[0].decode() for kind in [0, *kinds]}
    return changes, footer, names | footer_abbreviations(footer)


def seconds(time: str) -> int:
    sign = -1 if time.startswith("-") else 1
    hours, minutes, rest = ([int(part) for part in time.lstrip("+-").split(":")] + [0, 0])[:3]
    return sign * (hours * 3600 + minutes * 60 + rest)


def footer_abbreviations(footer: str) -> "dict[int, str]":
    parts = re.findall(r"(<[^>]+>|[A-Za-z]+)([-+]?[\d:]*)", footer.split(",")[0])
    standard = -seconds(parts[0][1])
    return {-seconds(time) if time else standard + 3600: name.strip("<>") for name, time in parts}


def yearly_rule(footer: str) -> str:
    """A footer such as `CET-1CEST,M3.5.0,M10.5.0/3` as numbers; nothing where the clocks stay as they are."""
    name, time = r"(?:<[^>]+>|[A-Za-z]+)", r"[-+]?[\d:]+"
    standard, daylight, rules = re.fullmatch(rf"{name}({time})(?:{name}({time})?,(.+))?", footer).groups()
    if not rules:
        return ""
    ahead = -seconds(standard)
    dates = []
    for rule in rules.split(","):
        date, _, time = rule.partition("/")
        assert date.startswith("M"), f"{footer}: only rules by month are known to the program"
        dates.append(f"{date[1:]}/{seconds(time or '2')}")
    return " ".join([str(ahead), str(-seconds(daylight) if daylight else ahead + 3600), *dates])


def main() -> None:
    package = resources.files("tzdata")
    zones: "dict[str, list[str]]" = {}
    for name in sorted((package / "zones").read_text().split()):
        changes, footer, abbreviations = offset_changes(package.joinpath("zoneinfo", *name.split("/")).read_bytes())
        pairs = ",".join(f"{offset} {letters}" for offset, letters in abbreviations.items() if letters != "LMT")
        zones.setdefault(f"|{','.join(changes)}|{yearly_rule(footer)}|{pairs}", []).append(name)
    lines = [f"# IANA time zones, tzdata {metadata.version('tzdata')}; see update.py"]
    lines += [" ".join(names) + rules for rules, names in zones.items()]
    (pathlib.Path(__file__).parent / "zones.txt").write_text("\n".join(lines) + "\n")


if __name__ == "__main__":
    main()
