"""The job queue of one real node. Creating task n queues the jobs of row n again (observed 8, C2)."""

import json
import time
from datetime import datetime, timezone

from support.cluster_stand_in import envelope


class RestartedNode:
    """The `respond` of a gateway in front of a new mock, so that the mock's task IDs are this node's."""

    def __init__(self, respond, lead=0, age=0, is_patched=True):
        """The newest of `lead` rows is `age` seconds old, and its job is being called until it is a minute old."""
        self.respond, self.tasks, self.rows = respond, 0, []
        self.is_patched = is_patched
        self.highest_lead, self.has_crashed, self.busy_until = 0, False, {}
        for _ in range(lead):
            self.add_row(age)
        self.busy_until[lead] = time.time() + 59 - age

    @property
    def lead(self):
        return len(self.rows) - self.tasks

    def add_row(self, age=0):
        created = datetime.fromtimestamp(time.time() - age, timezone.utc).isoformat()
        bounds = {"nodeId": 1, "lowerBoundJobId": 1, "upperBoundJobId": 1, "version": 1}
        self.rows.append({"id": len(self.rows) + 1, **bounds, "dateCreated": created})
        self.highest_lead = max(self.highest_lead, self.lead)

    def __call__(self, request):
        if self.has_crashed:
            raise ConnectionError
        response = self.respond(request)
        route = f"{request.method} {request.path}" if response.status < 300 else None
        if route == "GET /cluster/dump/job-queues":
            return envelope(200, self.rows)
        if route == "POST /ai/schedule":
            self.add_row()
        if route == "POST /jobs":
            self.tasks += 1
            self.has_crashed = time.time() < self.busy_until.get(self.tasks, 0)
            if not self.is_patched or any(job.get("status") != "inactive" for job in json.loads(request.body)):
                self.add_row()
        return response
