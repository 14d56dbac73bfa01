async def test_new_episodes_are_announced(schedules, feeds, scheduler0_mock):
    await schedules.sync({"history-hour": 6})
    feeds.episodes["history-hour"].append("ep-1")
    await scheduler0_mock.advance_async(hours=7)
    feeds.episodes["history-hour"].append("ep-2")
    await scheduler0_mock.advance_async(hours=7)

    assert feeds.announced == [("history-hour", "ep-1"), ("history-hour", "ep-2")]


async def test_a_dropped_feed_is_no_longer_polled(schedules, feeds, scheduler0_mock):
    await schedules.sync({"history-hour": 6, "bird-talk": 12})
    await schedules.sync({"bird-talk": 12})
    await scheduler0_mock.advance_async(days=1)

    assert set(feeds.fetched) == {"bird-talk"}


async def test_the_interval_can_change(schedules, feeds, scheduler0_mock):
    await schedules.sync({"bird-talk": 12})
    await schedules.sync({"bird-talk": 3})

    assert [job.spec for job in scheduler0_mock.jobs()] == ["@every 3h"]
    await scheduler0_mock.advance_async(hours=7)
    assert len(feeds.fetched) >= 3
