"""`exec` starts a script as `env` does, and says why it cannot."""

import pytest


@pytest.mark.parametrize(
    "text, code, output",
    [
        ('echo "account $SCHEDULER0_ACCOUNT_ID, $1"; exit 7\n', 7, "account 123, two words"),
        ("#!moved-venv/python\n", 2, 'the interpreter "moved-venv/python", which does not exist'),
        ("#!/bin/sh\r\necho\r\n", 2, "Unix line endings"),
        ("\x7fELF\0\0\0", 2, "Exec format error"),
    ],
    ids=["no shebang", "missing interpreter", "CRLF", "another system's program"],
)
def test_a_script_runs_or_the_cause_is_named(cli, tmp_path, text, code, output):
    (tmp_path / "check").write_bytes(text.encode())
    (tmp_path / "check").chmod(0o755)
    result = cli("exec", "--", "./check", "two words")
    assert result.returncode == code and output in result.stdout + result.stderr
