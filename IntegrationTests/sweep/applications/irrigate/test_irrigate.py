ZONES = """
[zones.tomatoes]
at = "06:30"
minutes = 20

[zones.olives]
at = "21:00"
days = ["mon", "thu"]
minutes = 45
"""


def test_a_week_of_watering(irrigate, waterings, scheduler0_mock):
    assert "2 zones scheduled" in irrigate("apply", ZONES)
    scheduler0_mock.advance(days=7)
    assert waterings() == [("olives", 45)] * 2 + [("tomatoes", 20)] * 7


def test_a_changed_zone_is_replaced(irrigate, waterings, scheduler0_mock):
    irrigate("apply", ZONES)
    irrigate("apply", ZONES.replace("minutes = 20", "minutes = 10"))
    scheduler0_mock.advance(days=1)
    assert waterings() == [("olives", 45), ("tomatoes", 10)]


def test_winterize_stops_everything(irrigate, waterings, scheduler0_mock):
    irrigate("apply", ZONES)
    assert "all watering is off" in irrigate("winterize")
    scheduler0_mock.advance(days=7)
    assert waterings() == []
