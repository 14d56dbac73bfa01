"""The profile `server` equals the recordings of the real server, and the other profiles warn where they do not."""

import functools
import json
import re
from concurrent.futures import ThreadPoolExecutor
from fnmatch import fnmatchcase
from urllib.request import urlopen

import pytest
from scheduler0_mock import Server
from support import conversations
from support.checkout import ROOT
from support.timelines import Play, is_slow

# The recordings make every kind of mistake on purpose.
pytestmark = [pytest.mark.any_pytest, pytest.mark.scheduler0_mock(strict=False)]

FOLDER = ROOT / "Fixtures/server-2026"


def read(kind):
    return {file.stem: json.loads(file.read_text("utf-8")) for file in sorted((FOLDER / kind).glob("*.json"))}


CONVERSATIONS = read("conversations")
TIMELINES = read("timelines")
RESTARTS = read("restarts")
SLOW = [name for name, case in TIMELINES.items() if is_slow(case["timeline"])]
# The slow timelines come last, and play in the background until then.
TIMELINE_NAMES = sorted(TIMELINES, key=SLOW.__contains__)
INTENDED = [place for entry in json.loads((FOLDER / "intended.json").read_text()) for place in entry["places"]]

# The documented profile's warnings. Each has been compared with its recording, and no other timeline has any.
WARNINGS = {
    "aggregation-fails": ["attempts-are-paid", "retries-of-retries"],
    "aggregation-second-attempt": ["attempts-are-paid", "retries-of-retries"],
    "batch": ["idle-jobs-stay-idle"],
    "cron": ["first-run-at-start-date"],
    "delete-job-and-executor": ["deleted-executors-work", "deleted-jobs-readable"],
    "delete-project": ["deleted-jobs-readable"],
    "end-between-runs": ["runs-after-end-date"],
    "feature-3-after-quota": ["feature-three-requeues-jobs", "quota-checked-after-attempt"],
    "feature-3-during-retry": ["retries-of-retries", "running-jobs-are-requeued"],
    "local": ["local-jobs-log-first-run", "no-leases", "pull-lists-inactive-jobs"],
    "local-to-webhook": ["idle-jobs-stay-idle", "local-jobs-log-first-run", "no-leases"],
    "no-start-date": ["cron-seconds-first", "first-run-at-once"],
    "no-start-date-cannot-pause": ["first-run-at-once"],
    "no-start-date-in-a-zone": ["first-run-at-once"],
    "one-time": ["finished-jobs-crash-server", "idle-jobs-stay-idle"],
    "pause": ["idle-jobs-stay-idle"],
    "postpone-recurring": ["planned-run-stays"],
    "quota-during-retries": ["attempts-keep-their-request", "quota-checked-after-attempt", "retries-of-retries"],
    "quota-empty": ["quota-checked-after-attempt"],
    "quota-runs-out": ["idle-jobs-stay-idle", "quota-checked-after-attempt"],
    "quota-top-up-in-time": ["quota-checked-after-attempt"],
    "refused": ["retries-of-retries"],
    "retries-one-time": ["retries-of-retries"],
    "retries-past-the-end": ["retries-of-retries"],
    "retries-recurring-1": ["retries-of-retries"],
    "retries-recurring-2": ["first-run-at-start-date"],
    "retries-recurring-3": ["retries-of-retries"],
    "retries-two-failed-runs": ["attempts-are-paid", "retries-of-retries"],
    "seconds-range": ["first-run-at-start-date"],
    "slow-call-and-changes": ["deleted-jobs-readable", "finished-jobs-are-rewritten"],
    "slow-timeout": ["retries-of-retries"],
    "stop-during-retries": ["attempts-keep-their-request", "deleted-jobs-readable", "retries-of-retries"],
    "test-invoke-retries": ["test-invoke-retries"],
    "update-dates": ["planned-run-stays", "runs-after-end-date"],
    "update-during-retries": ["attempts-keep-their-request", "executor-update-answers-first", "retries-of-retries"],
    "updates": ["executor-update-answers-first"],
    "warning-deleted-executor": ["deleted-executors-work", "unknown-executor-is-zero"],
    "warning-past-date": ["zulu-dates-are-local"],
    "zone": ["first-run-at-start-date"],
    "zone-and-update": ["runs-after-end-date"],
    "zone-and-z": ["zulu-dates-are-local"],
}
# The recorded node has the patch that keeps what an update omits.
OF_THE_NODE = {"update-replaces-job": False}
# No profile imitates these, so both warn of them.
CRASHES = {
    "finished-jobs-crash-server": ["feature-3-after-one-time", "restart-after-reactivation"],
    "reports-crash-server": ["feature-3-after-report", "restart-after-failure-report", "restart-after-report"],
    "running-jobs-are-requeued": ["feature-3-during-one-time-retry"],
    "endless-cron-search": ["spec-without-next-run"],
}
# These crashes depend on all accounts' tasks since the last restart, so the manual describes them instead.
UNPREDICTABLE = ["create-during-call-after-restart", "create-during-retry-after-feature-3"]


@pytest.fixture(scope="module", autouse=True)
def play(request):
    """Returns what happened in a timeline under a profile, and the warnings."""
    with Server(api_level="1.2", clock="real") as server, ThreadPoolExecutor(2 * len(SLOW)) as pool:

        @functools.cache
        def run(name, profile):
            timeline = Play(f"{server.url}/worlds/{profile}-{name}", TIMELINES[name]["timeline"])
            timeline.admin("PUT", "/settings", {"profile": profile, "quirks": OF_THE_NODE})
            return timeline.run()

        selected = [name for name in SLOW if any(item.name.endswith(f"[{name}]") for item in request.session.items)]
        started = {
            (name, profile): pool.submit(run, name, profile)
            for name in selected
            for profile in ("server", "documented")
        }
        yield lambda *case: started[case].result() if case in started else run(*case)


@pytest.fixture(scope="module")
def converse():
    """Returns the line, the recorded response and the mock's for each request of a conversation that is compared."""
    with Server(api_level="1.2", clock="real", profile="server", empty=True) as server:
        conversations.play(server.url, conversations.FIRST_CUSTOMER)

        @functools.cache
        def run(name):
            steps = CONVERSATIONS[name]
            pairs = enumerate(zip(steps, conversations.play(server.url, steps)), 2)
            return [(line, step["response"], got) for line, (step, got) in pairs if not step.get("setup")]

        yield run


def differing_places(prefix, recorded, got):
    return {
        f"{prefix} {'.'.join(map(str, path))}": values for path, *values in conversations.differences(recorded, got)
    }


def assert_only_intended(file, places):
    intended = [pattern for pattern in INTENDED if re.split("[: ]", pattern)[0] == file]
    unintended = {place: places[place] for place in places if not any(fnmatchcase(place, each) for each in intended)}
    assert not unintended, f"recorded and actual values: {unintended}"
    unneeded = [pattern for pattern in intended if not any(fnmatchcase(place, pattern) for place in places)]
    assert not unneeded, "remove these from intended.json"


def times(recording):
    return [(webhook["at"], webhook["to"], webhook["jobs"]) for webhook in recording["webhooks"]]


def test_every_intended_difference_names_a_recording():
    assert [place for place in INTENDED if not (FOLDER / f"{re.split('[: ]', place)[0]}.json").exists()] == []


@pytest.mark.parametrize("conversation", CONVERSATIONS)
def test_responses_are_as_recorded(converse, conversation):
    places = {}
    for line, recorded, got in converse(conversation):
        places |= differing_places(f"conversations/{conversation}:{line}", recorded, got)
    assert_only_intended(f"conversations/{conversation}", places)


@pytest.mark.parametrize("name", TIMELINE_NAMES)
def test_jobs_run_as_recorded(play, name):
    happened, warnings = play(name, "server")
    assert_only_intended(
        f"timelines/{name}", differing_places(f"timelines/{name}", TIMELINES[name]["recording"], happened)
    )
    assert {warning["name"] for warning in warnings} == {*CRASHES} & {*WARNINGS.get(name, [])}


@pytest.mark.parametrize("name", TIMELINE_NAMES)
def test_the_documented_profile_warns_of_what_the_recording_shows(play, name):
    happened, warnings = play(name, "documented")
    recording = TIMELINES[name]["recording"]
    names = sorted(warning["name"] for warning in warnings)
    assert names == WARNINGS.get(name, [])
    is_imitated = not any(place.startswith(f"timelines/{name} ") for place in INTENDED)
    if is_imitated and times(happened) != times(recording):
        assert names
    if "attempts-are-paid" in names:
        assert happened["quota"] > recording["quota"]
    if "runs-after-end-date" in names:
        timeline = TIMELINES[name]["timeline"]
        end = min(int(second) for second in re.findall(r'"endDate": "<at (\d+)', json.dumps(timeline["steps"])))
        last_plan = max(int(row[5].split("s")[0]) for row in recording["log"] if row[2] == 0)
        assert last_plan > end or end > timeline["seconds"]


@pytest.mark.parametrize("profile", ["lenient", "documented", "server"])
def test_what_crashed_the_real_server_is_reported_and_nothing_else(profile):
    reported = {}
    with Server(api_level="1.2", clock="real", profile=profile) as server:
        for name, case in RESTARTS.items():
            # No warning depends on a slow receiver, which would make the timeline play in real time.
            timeline = {**case["timeline"], "receiver": {}} if is_slow(case["timeline"]) else case["timeline"]
            for warning in Play(f"{server.url}/worlds/{name}", timeline).run()[1]:
                reported.setdefault(warning["name"], []).append(name)
    assert {name: reported.get(name) for name in CRASHES} == CRASHES
    crashed = {name for name, case in RESTARTS.items() if "outcome" in case}
    assert crashed == {*UNPREDICTABLE, *sum(CRASHES.values(), [])} - {"spec-without-next-run"}


@pytest.mark.parametrize("profile", ["lenient", "documented"])
def test_a_profile_predicts_no_other_status_than_the_recorded_one(profile):
    """A warning that names a status is right, and the mock's own status is the recorded one if there is no warning."""
    with Server(api_level="1.2", clock="real", profile=profile, empty=True) as server:
        server.world().settings(quirks=OF_THE_NODE)
        conversations.play(server.url, conversations.FIRST_CUSTOMER)
        for name in ["deleted-executor", "executor-spaces", "test-invoke-job", "unused-fields"]:
            conversation = conversations.Conversation(server.url)
            for line, step in enumerate(CONVERSATIONS[name], 2):
                status, recorded = conversation.play(step)["status"], step["response"]["status"]
                with urlopen(f"{server.url}/__admin/requests?limit=1") as log:
                    warnings = [each["sentence"] for each in json.load(log)["requests"][0]["differences"]]
                predicted = {int(each) for each in re.findall(r"returns (\d{3})", " ".join(warnings))}
                assert predicted <= {recorded} and (warnings or status == recorded), (name, line, warnings)


def test_the_manual_has_the_measured_shares(converse, play):
    responses = [(recorded, got) for name in CONVERSATIONS for _, recorded, got in converse(name)]
    statuses = sum(recorded["status"] == got["status"] for recorded, got in responses)
    equal = sum(not conversations.differences(recorded, got) for recorded, got in responses)
    runs = sum(play(name, "server")[0] == case["recording"] for name, case in TIMELINES.items())
    shares = (
        f"{statuses} of {len(responses)} statuses, {equal} whole responses ({equal / len(responses):.1%}) "
        f"and {runs} of {len(TIMELINES)} timelines"
    )
    is_stated = shares in (ROOT / "docs/evidence/observed.md").read_text()
    assert is_stated, shares
