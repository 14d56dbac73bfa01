def test_each_database_is_backed_up_nightly(backupctl, backed_up, scheduler0_mock):
    backupctl("apply", orders="02:00:00", users="03:30:00")
    scheduler0_mock.advance(days=2)
    assert backed_up() == ["orders", "users", "orders", "users"]


def test_a_changed_plan_replaces_only_what_changed(backupctl, backed_up, scheduler0_mock):
    backupctl("apply", orders="02:00:00", users="03:30:00")
    assert "1 added, 1 removed" in backupctl("apply", orders="04:00:00", users="03:30:00")
    scheduler0_mock.advance(days=1)
    assert backed_up() == ["users", "orders"]


def test_destroy_stops_all_backups(backupctl, backed_up, scheduler0_mock):
    backupctl("apply", orders="02:00:00", users="03:30:00")
    backupctl("destroy")
    scheduler0_mock.advance(days=2)
    assert backed_up() == []
