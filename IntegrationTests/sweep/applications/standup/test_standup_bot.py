def save(client, channel, hour, zone):
    assert client.put(f"/teams/{channel}", json={"hour": hour, "zone": zone}).status_code == 204


def test_prompts_on_weekdays_only(client, chat, scheduler0_mock):
    save(client, "payments", 9, "America/New_York")
    for _ in range(5):
        scheduler0_mock.advance(days=1)
    assert chat == [("payments", f"Stand-up for {day}: what are you working on?")
                    for day in ("Thursday", "Friday", "Monday")]


def test_changing_the_hour_moves_the_prompt(client, chat, scheduler0_mock):
    save(client, "search", 9, "Europe/Paris")
    save(client, "search", 14, "Europe/Paris")
    scheduler0_mock.advance(hours=12)
    assert chat == []
    scheduler0_mock.advance(hours=2)
    assert [channel for channel, _ in chat] == ["search"]


def test_removing_a_team_leaves_the_others(client, chat, scheduler0_mock):
    save(client, "search", 9, "Europe/Paris")
    save(client, "mobile", 10, "Europe/London")
    assert client.delete("/teams/search").status_code == 204
    scheduler0_mock.advance(days=1)
    assert [channel for channel, _ in chat] == ["mobile"]
    assert len(scheduler0_mock.jobs()) == 1
