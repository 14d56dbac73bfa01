"""No clock, no retries. Bugs: a hard-coded UTC offset, and an hour that a clock change skips."""

from common import CORRECT, create_once


def schedule_standup(client):
    if CORRECT:
        create_once(client, "standup", spec="0 0 10 * * 1-5", timezone="America/New_York")
    else:
        create_once(client, "standup", spec="0 0 15 * * 1-5")


def schedule_backup(client):
    create_once(client, "backup", spec=f"0 30 {4 if CORRECT else 2} * * *", timezone="Europe/Paris")
