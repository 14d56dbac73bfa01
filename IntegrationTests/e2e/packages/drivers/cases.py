import json
import os
import re
from urllib.parse import urlencode
from urllib.request import ProxyHandler, build_opener

import pytest


def marker(options):
    def keyword(name):
        return "accept_difference" if name == "acceptDifferences" else re.sub("([A-Z])", r"_\1", name).lower()

    return pytest.mark.scheduler0_mock(**{keyword(name): value for name, value in options.items()})


CASES = [pytest.param(name, marks=marker(options)) for name, options in json.loads(os.environ["CASES"]).items()]


@pytest.mark.parametrize("name", CASES)
def test_case(scheduler0_mock, name):
    key = scheduler0_mock.environment["SCHEDULER0_API_KEY"]
    query = urlencode({"case": name, "url": scheduler0_mock.url, "apiKey": key})
    build_opener(ProxyHandler({})).open(f"{os.environ['CASE_RUNNER']}?{query}").close()
