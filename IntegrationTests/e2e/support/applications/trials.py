"""Returns a result instead of raising, and reads the machine's clock. Bug: reports success after an error."""

from datetime import datetime, timedelta, timezone

from common import CORRECT, create_once


def sign_up(client, user):
    try:
        create_once(client, user, start_date=(datetime.now(timezone.utc) + timedelta(days=14)).isoformat())
    except OSError:
        if CORRECT:
            return "try again"
    return "welcome"
