"""Only one server at a time opens a database, under any of its names."""

import contextlib
import os
import sqlite3

import pytest

from scheduler0_mock import Server, ServerError


@pytest.mark.parametrize("make_name", [os.symlink, os.link])
@pytest.mark.parametrize("names", [("world.db", "other.db"), ("other.db", "world.db")])
def test_a_second_server_is_refused_under_another_name(tmp_path, make_name, names):
    (tmp_path / "world.db").touch()
    make_name(tmp_path / "world.db", tmp_path / "other.db")
    first, second = (Server(database=tmp_path / name) for name in names)
    with first:
        first.world().call("POST", "reset")
        first.world().call("POST", "jobs", {"spec": "0 0 9 * * *"})
        with pytest.raises(ServerError, match="another server uses it"):
            second.start().stop()
        with contextlib.closing(sqlite3.connect(tmp_path / names[0])) as reader:
            assert reader.execute("SELECT COUNT(*) FROM jobs").fetchone() == (1,)
    with second:
        assert len(second.world().jobs()) == 1
    assert ("has a hard link" in second.log) == (make_name is os.link)


def test_a_database_is_created_through_a_link_which_stays(tmp_path):
    (tmp_path / "link.db").symlink_to("world.db")
    with Server(database=tmp_path / "link.db"), pytest.raises(ServerError, match="another server uses it"):
        Server(database=tmp_path / "world.db").start().stop()
    assert (tmp_path / "link.db").is_symlink()
    assert (tmp_path / "world.db").stat().st_mode & 0o777 == 0o600
