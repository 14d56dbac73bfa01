"""The advice for a request that only an older API level accepts."""


import pytest
from support.calls import api

#: The server creates the job with a spec of five fields, which it then misreads.
MISREAD = pytest.mark.scheduler0_mock(accept_difference="cron-seconds-first")


@pytest.mark.parametrize(
    ("level", "path", "prompt", "status", "is_reported"),
    [
        ("1.0", "/ai/prompt", "Every Monday at 9am", 200, True),
        pytest.param("1.0", "/ai/schedule", "Every Monday at 9am", 201, True, marks=MISREAD),
        ("1.0", "/ai/prompt", "Remind me every Monday at 9am", 200, False),
        ("1.0", "/prompt", "Every Monday at 9am", 200, False),
        ("1.2", "/ai/prompt", "Every Monday at 9am", 422, False),
    ],
)
def test_a_prompt_that_only_level_1_0_accepts_gets_advice(scheduler0_mock, level, path, prompt, status, is_reported):
    scheduler0_mock.settings(api_level=level)
    response = api(scheduler0_mock, "POST", f"/api/v1{path}", {"prompt": prompt, "createdBy": "test"})
    assert response.status_code == status
    remedies = [each.instead for each in scheduler0_mock.differences() if each.name == "api-level"]
    assert ["--api-level 1.2" in each for each in remedies] == [True] * is_reported
