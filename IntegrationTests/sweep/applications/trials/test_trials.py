def test_a_trial_expires(api, scheduler0_mock):
    assert api.put("/trials/acme", json={"days": 14}).status_code == 201
    scheduler0_mock.advance(days=13)
    assert api.get("/trials/acme").json()["status"] == "running"

    scheduler0_mock.advance(days=2)
    trial = api.get("/trials/acme").json()
    assert trial["status"] == "expired"
    assert trial["emails"] == ["trial-ended"]


def test_an_extension_moves_the_end(api, scheduler0_mock):
    assert api.put("/trials/acme", json={"days": 14}).status_code == 201
    scheduler0_mock.advance(days=10)
    assert api.post("/trials/acme/extend", json={"days": 7}).status_code == 200

    scheduler0_mock.advance(days=10)
    assert api.get("/trials/acme").json()["status"] == "running"
    scheduler0_mock.advance(days=2)
    assert api.get("/trials/acme").json()["status"] == "expired"


def test_a_paying_customer_stays(api, scheduler0_mock):
    assert api.put("/trials/acme", json={"days": 14}).status_code == 201
    assert api.post("/trials/acme/convert").status_code == 204

    scheduler0_mock.advance(days=30)
    trial = api.get("/trials/acme").json()
    assert (trial["status"], trial["emails"]) == ("paid", [])
