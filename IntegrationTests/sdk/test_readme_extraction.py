"""The samples are found in the README, all of them."""

import re

from support import readme
from support.samples import SAMPLES, TEXT, needs_readme

pytestmark = needs_readme


def test_the_samples_are_found():
    assert [sample.heading.split(" (")[0] for sample in SAMPLES] == [
        "1. API Key + Secret Authentication",
        "2. Basic Authentication",
        "3. Flexible Options Pattern",
        "Managing Accounts",
        "AI Provider Settings",
        "Managing Features",
        "Managing Credentials",
        "Managing Executions",
        "Managing Executors",
        "Managing Local Executors",
        "Managing Projects",
        "Managing Jobs",
        "AI-Powered Job Creation",
        "Managing Async Tasks",
        "Health Monitoring",
        "Backup and Restore",
        "Error Handling",
        "Per-Request Account ID Override",
    ]


def test_a_sample_needs_only_a_client_and_a_job():
    for sample in SAMPLES:
        assert readme.free_names(sample.source) <= {"client", "job"}, sample.heading


def test_no_call_of_the_client_is_left_out():
    call = re.compile(r"^ *(?:\w+ = )?client\.\w+\(", re.MULTILINE)
    assert len(call.findall(TEXT)) > 40
    assert call.findall(TEXT) == call.findall("".join(sample.source for sample in SAMPLES))
