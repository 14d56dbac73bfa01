from functools import partial

import projects
import pytest

collect_ignore = ["applications", "correct", "invariance"]


@pytest.fixture
def run_pytest(tmp_path):
    return partial(projects.run_pytest, tmp_path)
