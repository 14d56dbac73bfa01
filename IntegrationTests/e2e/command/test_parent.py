"""`serve --parent`."""

import select
import subprocess

import pytest
import requests


@pytest.mark.parametrize("form", ["{} &", "{{ {} & wait; }} | cat &", "( {} & );"])
def test_the_server_lives_as_long_as_the_script(program, form):
    command = ["bash", "-c", form.format('"$0" serve --port 0 --parent $$') + " read", program]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as script:
        assert select.select([script.stdout], [], [], 30)[0]
        url = script.stdout.readline().split()[-1]
        assert not select.select([script.stdout], [], [], 0.5)[0]
        assert requests.get(f"{url}/__admin/health").ok
        script.kill()
        assert select.select([script.stdout], [], [], 30)[0] and script.stdout.read() == ""


def test_a_process_that_has_exited_is_refused(cli):
    with subprocess.Popen(["true"]) as gone:
        gone.wait()
    result = cli("serve", "--port", "0", "--parent", gone.pid)
    assert result.returncode == 2 and "has exited" in result.stderr
