import asyncio
from datetime import UTC, datetime

import pytest

from auction_house import BidRefused

SATURDAY = datetime(2026, 1, 3, 18, tzinfo=UTC)
SUNDAY = datetime(2026, 1, 4, 18, tzinfo=UTC)


async def test_highest_bidder_is_invoiced(house, invoices, scheduler0_mock):
    lot = await house.list_lot("Oak dresser", SATURDAY)
    house.bid(lot, "ana", 120)
    house.bid(lot, "ben", 150)
    await asyncio.to_thread(scheduler0_mock.advance, days=3)
    assert house.state(lot) == "sold"
    assert invoices == [(lot, "ben", 150)]


async def test_lots_close_at_their_own_times(house, invoices, scheduler0_mock):
    clock, rug = await asyncio.gather(house.list_lot("Mantel clock", SATURDAY), house.list_lot("Kilim rug", SUNDAY))
    await asyncio.to_thread(scheduler0_mock.advance, days=3)
    assert (house.state(clock), house.state(rug)) == ("unsold", "open")
    with pytest.raises(BidRefused):
        house.bid(clock, "ana", 40)
    house.bid(rug, "ana", 300)
    await asyncio.to_thread(scheduler0_mock.advance, days=1)
    assert invoices == [(rug, "ana", 300)]
