"""Asks the server whether a test's worlds fail it, and passes their reports on to the run's."""

from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager, suppress
from functools import partial
from typing import Any

import pytest

from ..errors import MockError
from ..world import start_call
from . import run_report, unused
from .options import fail
from .own_world import OwnWorld
from .pytest_internals import expects_failure
from .strict import fail_on

CLOCK_ADVICE = (
    "If the application calls datetime.now(), set scheduler0_mock_sync_time = true in the ini file, "
    "or sync_time=True in the marker."
)


class Verdict:
    def __init__(self, item: pytest.Item, collects_reports: bool) -> None:
        #: Whether the test's own code has passed. Only then can a finding fail the test.
        self.has_passed = False
        #: Whether pytest agrees. A unittest case that has failed or was skipped raises nothing.
        self.is_reported_as_passed = False
        #: Whether pytest has reported a failure in any phase of the test.
        self.has_failed = False
        self._item = item
        self._collects_reports = collects_reports
        #: The findings that, according to the server, fail the test.
        self._forbidden: list[Any] = []
        #: The causes of the findings that have already failed the test.
        self._reported: set[str] = set()

    def check(self, worlds: Iterable[OwnWorld]) -> None:
        """Fails a test that has passed if its worlds have a finding that its options forbid."""
        self.has_passed = True
        for own in worlds:
            try:
                self.judge(own)
            except MockError as error:
                if own.is_strict:  # Any other test may have ended its server or its world.
                    fail(error)
        self.fail_on_new_findings()

    def judge(self, own: OwnWorld) -> None:
        """Fetches and keeps a world's forbidden findings."""
        if self._needs_verdict(own):
            self._keep(own.world.call("POST", "test/verdict", self._facts(continues=True)))

    @contextmanager
    def judging_last(self, worlds: Iterable[OwnWorld]) -> Iterator[None]:
        """Has the server judge the worlds while the body runs. Fixtures make requests in their teardown too.

        Unused set-up is judged only now, because a teardown may still use it. If a world is lost, its deletion fails
        too, and the loss is noted then.
        """
        facts, waits = self._facts(continues=not self._is_success), []
        for own in filter(self._needs_verdict, worlds):
            with suppress(MockError):
                waits.append(start_call(own.world, "POST", "test/verdict", facts))
        yield
        for wait in waits:
            with suppress(MockError):
                self._keep(wait())

    @staticmethod
    def _needs_verdict(own: OwnWorld) -> bool:
        return (own.is_strict or own.is_in_reports) and own.saved_report is None

    def _facts(self, continues: bool) -> dict[str, Any]:
        return {
            "outcome": "passed", "expectsFailure": expects_failure(self._item), "continues": continues,
            "clockAdvice": CLOCK_ADVICE,
        }

    def _keep(self, verdict: Any) -> None:
        self._forbidden += verdict["findings"]
        unused.note(self._item, verdict.get("unused", []))

    def start_end(self, own: OwnWorld, keep: bool) -> Callable[[], Any]:
        """Sends the request that ends a world's test, and returns the function that waits for its report.

        The response also has any unused set-up that no verdict has covered.
        """
        wait = start_call(
            own.world, "DELETE", "test?keep=true" if keep else "test", on_headers=partial(self._note_quota, own),
            headers={"X-Mock-Outcome": "passed"} if self._is_success else None)

        def report() -> Any:
            response = wait() or {}
            unused.note(self._item, response.pop("unused", []))
            return response

        return report

    @property
    def _is_success(self) -> bool:
        return self.is_reported_as_passed and not self.has_failed

    def fail_on_new_findings(self) -> None:
        new = [finding for finding in self._forbidden if finding["cause"] not in self._reported]
        self._reported.update(finding["cause"] for finding in new)
        if self.has_passed:
            fail_on(new)

    def save_report(self, own: OwnWorld) -> None:
        """Fetches a world's findings and report now, because the test is about to stop the server."""
        with suppress(MockError):  # The lost report is noted when the test ends.
            self.judge(own)
            if self._has_report(own) and own.saved_report is None:
                own.saved_report = own.world.call("GET", "test")

    def add_report(self, report: Any) -> None:
        if report and self._collects_reports:
            run_report.add_part(self._item.config, report)

    def note_loss(self, own: OwnWorld) -> None:
        """Tells the run that a world has ended before its report was read."""
        if self._has_report(own):
            run_report.note_loss(self._item.config)

    def _note_quota(self, own: OwnWorld, headers: set[str]) -> None:
        """Tells the run if the headers of a world's last response say that the execution quota stopped jobs."""
        if "x-mock-quota" in headers and own.is_in_reports:
            run_report.note_quota(self._item.config, self._item.nodeid)

    def _has_report(self, own: OwnWorld) -> bool:
        return own.is_strict or (self._collects_reports and own.is_in_reports)
