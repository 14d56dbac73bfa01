import pytest

from publisher import create_app


class FakeNetwork:
    def __init__(self):
        self.posts = {}

    def publish(self, text, key):
        self.posts.setdefault(key, text)
        return f"https://social.example/{key}"

    @property
    def texts(self):
        return list(self.posts.values())


@pytest.fixture
def network():
    return FakeNetwork()


@pytest.fixture
def client(scheduler0_mock, network, tmp_path):
    app = create_app({"TESTING": True, "DATABASE": tmp_path / "posts.db", "PROJECT_ID": 123, "EXECUTOR_ID": 456,
                      "HOOK_SECRET": "test-secret"}, scheduler0_mock.client(), network)
    scheduler0_mock.deliver_to(app, "/hooks/publish", secret="test-secret")
    scheduler0_mock.must_succeed(network, "publish", error=ConnectionError("busy"))
    return app.test_client()
