"""`deliver_to` beside libraries that replace sockets or choose a test's threads."""

import asyncio
import threading
from contextlib import contextmanager

import httpretty
import pytest
import pytest_socket
from django.contrib.auth.models import Group
from django.test import TestCase
from webhooks import daily, report


@contextmanager
def without_sockets():
    pytest_socket.disable_socket()
    try:
        yield
    finally:
        pytest_socket.enable_socket()


class AsyncHandler:
    async def __call__(self, webhook):
        await asyncio.to_thread(len, webhook)
        assert threading.current_thread() is threading.main_thread()


@pytest.mark.parametrize("patch", [httpretty.enabled, without_sockets])
@pytest.mark.parametrize("target", [len, AsyncHandler()])
def test_webhooks_arrive_while_sockets_are_replaced(scheduler0_mock, patch, target):
    daily(scheduler0_mock)
    scheduler0_mock.deliver_to(target)
    with patch():
        assert scheduler0_mock.advance(days=1).succeeded == 1, report(scheduler0_mock)
        scheduler0_mock.deliver_to(target)
        assert scheduler0_mock.advance(days=1).succeeded == 1, report(scheduler0_mock)


async def check_the_transaction_is_shared(world):
    world.deliver_to(lambda _: Group.objects.create(name=f"after {Group.objects.get().name}"))
    daily(world)
    assert (await world.advance_async(days=1)).succeeded == 1, report(world)
    assert await Group.objects.filter(name="after uncommitted").aexists()


@pytest.fixture
def group(db):
    Group.objects.create(name="uncommitted")


@pytest.mark.asyncio
async def test_pytest_asyncio_shares_djangos_transaction(group, scheduler0_mock):
    await check_the_transaction_is_shared(scheduler0_mock)


class TestDjangosOwnAsyncTests(TestCase):
    @pytest.fixture(autouse=True)
    def _world(self, scheduler0_mock):
        self.world = scheduler0_mock

    async def test_it_shares_the_transaction(self):
        await Group.objects.acreate(name="uncommitted")
        await check_the_transaction_is_shared(self.world)
