"""Functions, an injected clock, no retries. Bugs: days that a month or a year does not have."""

from common import CORRECT, create_once


def bill_monthly(client, customer, now):
    create_once(client, customer, spec=f"0 0 6 {min(now.day, 28) if CORRECT else now.day} * *")


def renew_next_year(client, customer, now):
    if CORRECT and (now.month, now.day) == (2, 29):
        now = now.replace(day=28)
    create_once(client, customer, start_date=now.replace(year=now.year + 1).isoformat())
