"""Every key of the plugin, in each file that pytest reads and in each form, with warnings as errors."""

import json
import warnings

import pytest

from scheduler0_mock.plugin.pytest_internals import ini_text

NEEDS_PYTEST_9 = pytest.mark.skipif(pytest.version_tuple < (9,), reason="pytest 9 added this file or table")
INI_FILES = [("pytest.ini", "pytest"), ("tox.ini", "pytest"), ("setup.cfg", "tool:pytest")]
INI_FILES += [pytest.param(".pytest.ini", "pytest", marks=NEEDS_PYTEST_9)]
TOML_FILES = [("pyproject.toml", "tool.pytest.ini_options")] + [
    pytest.param(*each, marks=NEEDS_PYTEST_9)
    for each in [("pyproject.toml", "tool.pytest"), ("pytest.toml", "pytest"), (".pytest.toml", "pytest")]
]
# Each form maps a value as it is written to the lines that the plugin reads.
INI_FORMS = {"a b": ["a b"], "\n  a b\n  c": ["a b", "c"], "\r\n  a b\r\n  c\r": ["a b", "c"]}
TOML_FORMS = {
    '"a b"': ["a b"],
    '"""\na b\nc"""': ["a b", "c"],
    '["a b", "c"]': ["a b", "c"],
    "[]": [],
    "true": ["True"],
    "false": ["False"],
    "80": ["80"],
    "0.5": ["0.5"],
}


@pytest.fixture
def check(pytester, pytestconfig, monkeypatch):
    """Gives every key each form in turn. The keys are those that the plugin has registered."""
    keys = [key for key in pytestconfig._parser._inidict if key.startswith("scheduler0_mock_")]
    assert {"scheduler0_mock_url", "scheduler0_mock_environment", "scheduler0_mock_source"} <= set(keys)
    # The plugin would act on these values, so it is not loaded. The keys are registered as it registers them.
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")
    monkeypatch.delenv("PYTEST_PLUGINS", raising=False)

    def check(file, section, forms):
        for written, lines in forms.items():
            text = f"[{section}]\n" + "".join(f"{key} = {written}\n" for key in keys)
            (pytester.path / file).write_bytes(text.encode())
            config = pytester.parseconfig()
            config._parser._inidict.update({key: pytestconfig._parser._inidict[key] for key in keys})
            with warnings.catch_warnings():
                warnings.simplefilter("error")
                read = {key: ini_text(config, key).strip().splitlines() for key in keys}
            assert read == dict.fromkeys(keys, lines), written

    return check


@pytest.mark.parametrize("file, section", INI_FILES)
def test_every_key_is_read_from_an_ini_file(check, file, section):
    check(file, section, INI_FORMS)


@pytest.mark.parametrize("file, section", TOML_FILES)
def test_every_key_is_read_from_a_toml_file(check, file, section):
    check(file, section, TOML_FORMS)


@pytest.mark.parametrize("file, section", TOML_FILES[:2])
def test_a_run_takes_lists_booleans_and_numbers_where_warnings_are_errors(pytester, passes, file, section):
    settings = {
        "environment": ["KEY=$SCHEDULER0_API_KEY"],
        "accept_difference": ["old-path"],
        "profile_file": ["profile.json"],
        "report": ["json=report.json"],
        "execution_quota": 7,
        "sync_time": True,
    }
    lines = [f"scheduler0_mock_{name} = {json.dumps(value)}" for name, value in settings.items()]
    (pytester.path / file).write_text("\n".join([f"[{section}]", 'filterwarnings = ["error"]', *lines]))
    (pytester.path / "profile.json").write_text('{"profile": "server"}')
    passes("""
import os, time

def test_it(scheduler0_mock):
    assert (os.environ["KEY"], time.time()) == ("api-key", 1767225600)
    assert scheduler0_mock.settings()["profile"] == "server"
""", "-p", "no:asyncio")
    assert (pytester.path / "report.json").exists()
