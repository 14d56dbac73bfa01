"""The worlds of one test, from set-up to deletion. This module decides the order of the steps."""

from contextlib import suppress
from functools import partial

import pytest

from ..errors import MockError
from ..forwarding import RECEIVERS, close_receiver
from ..server import Server, is_ours
from ..world import World
from . import markers, run_report
from .late_markers import LateMarkers
from .next_test import NextTest
from .options import EXEC, fail, marked, with_source
from .own_world import OwnWorld
from .run_servers import servers_of
from .verdict import Verdict
from .world_set_up import WorldSetUp


class WorldsOfTest:
    def __init__(self, item: pytest.Item, server: Server) -> None:
        self._item = item
        self._hooks = item.ihook
        self._server = server
        self._worlds: dict[str, OwnWorld] = {}
        self._servers = servers_of(item.config)
        self._servers.before_end = self._save_reports
        # A server that the plugin started keeps one report for all its worlds. On any other server, the plugin collects
        # a report from each test's world.
        is_plugins_server = server is self._servers.own and is_ours(server)
        collects_reports = not is_plugins_server and run_report.is_wanted(item.config, is_ours(server))
        self.next_test = NextTest(item, server, self._servers.overlap if is_plugins_server else None)
        self.verdict = Verdict(item, collects_reports)
        self._set_up = WorldSetUp(item, server, self.next_test, collects_reports)
        self._markers = LateMarkers(item)

    @property
    def worlds(self) -> dict[str, World]:
        """The test's worlds by name. The main world is named ""."""
        return {name: own.world for name, own in self._worlds.items()}

    def get(self, name: str) -> World:
        """The world that the test calls `name`, set up at its first use."""
        if name not in self._worlds:
            item = self._item
            options = marked(item)
            self._markers.note_set_up()
            self._hooks.pytest_scheduler0_mock_configure(item=item, options=options)
            if self._markers.carried_state and not name:
                options["seed"] = self._markers.carried_state
            try:
                own = OwnWorld(self._set_up.new_world(name), options)
                own.expects_faults = not name and any("faults" in each.kwargs for each in markers.of_node(item))
                self._begin(own)
            except (MockError, OSError, ValueError) as error:
                fail(with_source(item.config, error))
            self._worlds[name] = own
            self._hooks.pytest_scheduler0_mock_world_ready(item=item, name=name, world=own.world)
            if not name:
                self._markers.watch(own)
        return self._worlds[name].world

    def _begin(self, own: OwnWorld) -> None:
        try:
            own.world.begin(lambda world: self._set_up.apply(own))
        except BaseException:
            with suppress(MockError):
                self._delete(own, keep=False)
            raise

    def discard_if_outdated(self) -> None:
        """Discards the main world if a fixture has applied a marker since its set-up.

        Resources that the application has created are carried over to the replacement.
        """
        own = self._worlds.get("")
        if not self._markers.have_changed() or not own:
            return
        if self._markers.has_state_to_carry():
            if not self._markers.carry_state(own):
                return  # The marker gets a warning when the test ends.
            self.verdict.judge(own)
        self.discard("")

    def discard(self, name: str) -> None:
        """Deletes a world that the test has not been given yet, so that `get` sets it up anew."""
        if own := self._worlds.pop(name, None):
            self._hooks.pytest_scheduler0_mock_world_finished(item=self._item, name=name, world=own.world, failed=False)
            with suppress(MockError):
                self._delete(own, keep=False)

    def end_set_up(self) -> None:
        self._set_up.end(self._worlds.values())

    def check(self) -> None:
        """Fails the test if its worlds have a finding that its options forbid."""
        self.verdict.check(self._worlds.values())

    def _save_reports(self, server: Server) -> None:
        if server is self._server:
            for own in self._worlds.values():
                self.verdict.save_report(own)

    def finish(self) -> None:
        item, failed = self._item, self.verdict.has_failed
        self._servers.before_end = lambda server: None
        if self._worlds:
            self._markers.warn_if_late()
        # A failed test's worlds can be inspected on a server that outlives the run.
        keep = failed and not is_ours(self._server) and not item.config.stash[EXEC]
        try:
            for name, own in self._worlds.items():
                self._hooks.pytest_scheduler0_mock_world_finished(item=item, name=name, world=own.world, failed=failed)
        finally:
            with self.verdict.judging_last(self._worlds.values()):
                self.next_test.prepare()
            for own in self._worlds.values():
                try:
                    self._delete(own, keep and own.is_in_reports)
                except MockError:
                    self.verdict.note_loss(own)
        self.verdict.fail_on_new_findings()

    def _delete(self, own: OwnWorld, keep: bool) -> None:
        """Deletes a world, or with `keep` only ends its test, and adds its report to the run's."""
        start = partial(self.verdict.start_end, own, keep)
        is_strict = any(each.is_strict for each in [own, *self._worlds.values()])
        if self.next_test.overlap and not is_strict and own.world.url not in RECEIVERS:
            return self.next_test.overlap.delete(start)
        try:
            self.verdict.add_report(own.saved_report or start()())
        finally:
            # If the receiver closed first, the webhooks that are still under way would be reported as failed.
            close_receiver(own.world.url)
