"""A webhook handler that schedules the next message itself. Bug: it is not idempotent."""

import threading
from datetime import timedelta

from common import CORRECT, create_once


class Campaign:
    def __init__(self, client, clock):
        self.client, self.clock, self.executor, self.sent = client, clock, None, []
        self.lock = threading.Lock()

    def schedule(self, step):
        create_once(self.client, str(step), self.executor, start_date=(self.clock() + timedelta(days=1)).isoformat())

    def on_webhook(self, payload):
        step = int(payload["job"]["data"])
        with self.lock:
            if CORRECT and step in self.sent:
                return
            self.sent.append(step)
        if step < 3:
            self.schedule(step + 1)
