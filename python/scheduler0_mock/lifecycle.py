"""The worlds of one test, from set-up to deletion."""

import json
import os
import re
import zlib
from typing import Any, Dict, List, Optional, Set

import pytest

from . import run_report
from .control import members, query, rfc3339
from .errors import MockError, Refused
from .files import read_bytes
from .options import EXEC, RUN_SETTINGS, SETTINGS, START, ProfileFile, fail, is_on, is_switched_on, marked, option
from .overlap import Overlap
from .server import Server
from .world import World, sdk_level

_USED_NAMES = pytest.StashKey[Set[str]]()
#: The run's own server, which keeps one report over all its worlds. On any other, each test's world has a report.
_AUDITED = pytest.StashKey[Server]()
_OVERLAP = pytest.StashKey[Overlap]()


def audit_server(config: pytest.Config, server: Server) -> None:
    server.world().call("PUT", "report")
    config.stash[_AUDITED] = server
    config.stash.setdefault(_OVERLAP, Overlap())


def collect_server_report(config: pytest.Config, server: Server) -> None:
    if config.stash.get(_AUDITED, None) is server:
        config.stash[_OVERLAP].finish()
        try:
            run_report.add_part(config, server.world().call("GET", "report"))
        except MockError:
            _note_lost_report(config)


def _note_lost_report(config: pytest.Config) -> None:
    note = "a server or world ended early; its requests are missing from this report"
    run_report.add_part(config, {"kind": "tests", "findings": [], "notes": [note]})


def _blame_profile_file(config: pytest.Config, world: World) -> None:
    """Raises an error that names the profile file, if the server rejects its settings."""
    for layer in config.stash[RUN_SETTINGS]:
        if isinstance(layer, ProfileFile):
            try:
                world.call("PUT", "settings", layer)
            except Refused as error:
                raise MockError(f"{layer.path}: {error}") from None


class WorldsOfTest:
    def __init__(self, item: pytest.Item, server: Server) -> None:
        self.worlds: Dict[str, World] = {}
        self.failed = False
        self.has_passed = False
        self.next_item: Optional[pytest.Item] = None
        self._item = item
        self._server = server
        self._options: Dict[str, Dict[str, Any]] = {}
        #: For each world that has any, the kinds of findings that fail the test.
        self._strict: Dict[str, Dict[str, str]] = {}
        #: The findings that have already failed the test.
        self._reported: Set[str] = set()
        self._is_audited = item.config.stash.get(_AUDITED, None) is server
        self._overlap = item.config.stash[_OVERLAP] if self._is_audited else None
        if self._overlap and not self._overlap.is_usable:
            self._overlap = None
        self._last_set_up: Optional[Dict[str, Any]] = None
        self._collects_reports = not self._is_audited and run_report.is_wanted(item.config)

    def get(self, name: str) -> World:
        """The world that the test calls `name`, set up at its first use."""
        if name not in self.worlds:
            item = self._item
            options = self._options[name] = marked(item)
            item.ihook.pytest_scheduler0_mock_configure(item=item, options=options)
            try:
                if not self._server.is_running:
                    self._server.start()  # Another test has brought it down.
                    if self._is_audited:
                        _note_lost_report(item.config)
                        audit_server(item.config, self._server)
                if forbidden := self._forbidden(options):
                    self._strict[name] = forbidden
                unique = self._unused_name(item, name)
                item.config.stash[_USED_NAMES].add(unique)
                world = self._server.world(unique)
                try:
                    world.begin(lambda world: self._set_up(world, options, bool(forbidden)))
                except BaseException:
                    self._end(world, keep=False)
                    raise
            except (MockError, OSError, ValueError) as error:
                fail(error)
            self.worlds[name] = world
            item.ihook.pytest_scheduler0_mock_world_ready(item=item, name=name, world=world)
        return self.worlds[name]

    def _unused_name(self, item: pytest.Item, suffix: str) -> str:
        """Readable in a URL, and never used twice. It seeds the world's IDs, so it is random only where it must be."""
        used = item.config.stash.setdefault(_USED_NAMES, {"default"})
        base = re.sub(r"[^\w.]+", "-", item.name, flags=re.ASCII)[:45].strip(".-") or "test"
        suffix = f"-{suffix}" if suffix else ""
        if not self._server._is_ours:
            return f"{base}-{os.urandom(6).hex()}{suffix}"
        name, attempt = base + suffix, 0
        while name in used:
            name = f"{base}-{zlib.crc32(ascii(item.nodeid).encode(), attempt):08x}{suffix}"
            attempt += 1
        return name

    def _set_up(self, world: World, options: Dict[str, Any], is_strict: bool) -> None:
        """One control call, and one more for a seed and for each fault."""
        config = self._item.config
        own = members({name: options[name] for name in SETTINGS if name in options})
        if "apiLevel" in own:
            own["apiLevel"] = str(own["apiLevel"])
        counted = options.get("audit", True)
        set_up = self._last_set_up = {
            "name": self._item.nodeid, "counted": counted, "clock": self._clock(options),
            "report": counted and (self._collects_reports or is_strict),
            "defaults": {"apiLevel": self._server._api_level or sdk_level()},
            "settings": [*config.stash[RUN_SETTINGS], own],
        }
        try:
            begun = (self._overlap and self._overlap.take(world, set_up)) or world.call("PUT", "test", set_up)
        except Refused:
            _blame_profile_file(config, world)
            raise
        world._has_api_level, world._login = True, begun["login"]
        if "seed" in options:
            seed: Any = options["seed"]
            place = "seed"
            if isinstance(seed, (str, os.PathLike)):
                place = os.fspath(seed)
                seed = read_bytes(os.path.join(self._item.path.parent, place))
            try:
                world.call("PUT", "state" + query(settings=json.dumps(begun["settings"])), seed)
            except MockError as error:
                raise MockError(f"{place}: {error}") from None
        faults = options.get("faults", {})
        if not isinstance(faults, dict):
            faults = {name: {} for name in ([faults] if isinstance(faults, str) else faults)}
        for name, parameters in faults.items():
            world.fault(name, **parameters)

    def _clock(self, options: Dict[str, Any]) -> Optional[Dict[str, Any]]:
        """None leaves the clock as `exec` has set it."""
        is_set = self._item.config.stash[EXEC].get("clock")
        if is_set and "clock" not in options and "now" not in options:
            return None
        mode, now = options.get("clock", "frozen"), options.get("now", None if is_set else START)
        return {"mode": mode} if mode == "real" or now is None else {"mode": mode, "now": rfc3339(now)}

    def _forbidden(self, options: Dict[str, Any]) -> Dict[str, str]:
        """The kinds of findings that fail the test, each with the option that says so."""
        config, kinds = self._item.config, {}
        if is_switched_on("strict", options, config):
            kinds = dict.fromkeys(["difference", "request", "response"], "strict")
        if is_on(option(config, "fail_on_ignored")):
            kinds["ignored"] = "fail-on-ignored"
        return kinds if options.get("audit", True) else {}

    def check(self) -> None:
        """Fails the test if it has met something that its options forbid."""
        self.has_passed = True
        strict = [name for name in self.worlds if name in self._strict]
        try:
            reports = {name: self.worlds[name].call("GET", "test") for name in strict}
        except MockError as error:
            fail(error)
        self._fail_on_new_findings(reports)

    def _fail_on_new_findings(self, reports: Dict[str, Any]) -> None:
        if not self.has_passed:
            return
        by_option: Dict[str, List[str]] = {}
        for name, report in reports.items():
            forbidden = self._strict.get(name, {})
            for finding in report["findings"]:
                if finding["kind"] in forbidden and finding["cause"] not in self._reported:
                    self._reported.add(finding["cause"])
                    words = finding["cause" if finding["kind"] == "difference" else "sentence"]
                    by_option.setdefault(forbidden[finding["kind"]], []).append(words)
        lines = [
            f"{', '.join(met)}: the test passed, but --scheduler0-mock-{name} is on" for name, met in by_option.items()
        ]
        if lines:
            raise pytest.fail.Exception("\n".join(lines), pytrace=False)

    def finish(self) -> None:
        item = self._item
        # A failed test's worlds can be inspected on a server that outlives the run.
        keep = self.failed and not self._server._is_ours and not item.config.stash[EXEC]
        try:
            for name, world in self.worlds.items():
                item.ihook.pytest_scheduler0_mock_world_finished(item=item, name=name, world=world, failed=self.failed)
        finally:
            self._prepare_next()
            reports = {
                name: self._end(world, keep and self._options[name].get("audit", True))
                for name, world in self.worlds.items()
            }
        # Fixtures make requests in their teardown too.
        self._fail_on_new_findings({name: report for name, report in reports.items() if report})

    def _prepare_next(self) -> None:
        """Only a frozen clock does not show that a world was set up early."""
        following, set_up = self.next_item, self._last_set_up
        if (
            self._overlap and following and set_up and (set_up["clock"] or {}).get("mode") == "frozen"
            and "scheduler0_mock" in getattr(following, "fixturenames", ()) and self._server.url
            and following.get_closest_marker("scheduler0_mock") is self._item.get_closest_marker("scheduler0_mock")
        ):
            world = self._server.world(self._unused_name(following, ""))
            self._overlap.prepare(world, {**set_up, "name": following.nodeid})

    def _end(self, world: World, keep: bool) -> Any:
        """Returns the world's report, if it has one."""
        try:
            if self._overlap and not self._strict:
                self._overlap.delete(world)
                return None
            report = world.call("DELETE", "test?keep=true" if keep else "test")
        except MockError:
            if self._collects_reports:
                _note_lost_report(self._item.config)
            return None
        if report and self._collects_reports:
            run_report.add_part(self._item.config, report)
        return report
