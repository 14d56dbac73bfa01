"""One webhook through every framework, bare and behind middleware, from each kind of test."""

import asyncio
import threading
from contextlib import AsyncExitStack, asynccontextmanager, contextmanager, nullcontext

import pytest
import uvloop
from django.contrib.auth.models import Group
from stacks import MIDDLEWARE, STACKS, Probe
from starlette.testclient import TestClient
from webhooks import daily, own_url, report

pytestmark = [pytest.mark.parametrize("middleware", MIDDLEWARE), pytest.mark.parametrize("stack", STACKS)]
WITH_LIFESPAN = {"fastapi", "litestar", "quart", "asgi"}


@pytest.fixture
def world(db, scheduler0_mock):
    Group.objects.create(name="uncommitted")
    daily(scheduler0_mock, own_url(scheduler0_mock, "https"))
    return scheduler0_mock


@pytest.fixture(params=["asyncio", "uvloop"])
def loop_kind(request):
    earlier = asyncio.get_event_loop_policy()
    asyncio.set_event_loop_policy(uvloop.EventLoopPolicy() if request.param == "uvloop" else None)
    yield
    asyncio.set_event_loop_policy(earlier)


def build(stack, middleware, probe):
    interface, application = STACKS[stack]
    return MIDDLEWARE[middleware](application(probe), interface)


@contextmanager
def lifespan_on_another_thread(app):
    with TestClient(app) as client:
        client.app_state["thread"] = client.portal.call(threading.current_thread)
        yield


@asynccontextmanager
async def lifespan_on_this_loop(app):
    events, replies = asyncio.Queue(), asyncio.Queue()
    scope = {"type": "lifespan", "state": {"thread": threading.current_thread()}}
    task = asyncio.create_task(app(scope, events.get, replies.put))
    await events.put({"type": "lifespan.startup"})
    await replies.get()
    yield
    await events.put({"type": "lifespan.shutdown"})
    await task


def from_sync_test(world, app, has_lifespan):
    world.deliver_to(app, host="shop.invalid")
    with lifespan_on_another_thread(app) if has_lifespan else nullcontext():
        return world.advance(days=1)


def from_async_test(world, app, has_lifespan):
    async def test():
        world.deliver_to(app, host="shop.invalid")
        async with lifespan_on_this_loop(app) if has_lifespan else AsyncExitStack():
            return await world.advance_async(days=1)

    return asyncio.run(test())


@pytest.mark.parametrize("send", [from_sync_test, from_async_test])
def test_the_handler_sees_the_same_webhook(world, stack, middleware, send, loop_kind):
    probe = Probe()
    assert send(world, build(stack, middleware, probe), stack in WITH_LIFESPAN).succeeded == 1, report(world)
    [seen] = probe.calls
    assert (seen.body["job"]["data"], seen.secret, seen.row) == ("thé", "s3", "uncommitted")
    assert (seen.handling.is_responded, report(world)) == (True, "")
    if STACKS[stack][0] != "function":
        assert (seen.scheme, seen.host) == ("https", "shop.invalid")
    if stack in WITH_LIFESPAN:
        assert seen.thread is seen.state["thread"]
    else:
        # Django allows no synchronous query on a thread that runs an event loop.
        has_loop = send is from_async_test or (stack == "django-asgi" and middleware != "bare")
        assert (seen.thread is threading.current_thread()) == (stack == "coroutine" or not has_loop)


@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_the_handlers_exception_is_reported(world, stack, middleware):
    probe = Probe(LookupError("no card"))
    assert from_sync_test(world, build(stack, middleware, probe), has_lifespan=False).failed == 1
    assert probe.calls[0].handling.errors == [probe.error]
    assert "raise self.error\n  LookupError: no card" in report(world)
