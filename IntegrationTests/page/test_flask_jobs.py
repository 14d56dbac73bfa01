"""Jobs of Flask-APScheduler in the web UI."""

from playwright.sync_api import expect

from support import Server
from test_page import InBrowser


class FlaskJobTests(InBrowser):
    def test_a_job_shows_its_call_its_exception_and_a_paused_scheduler(self):
        self.world = self.enterContext(Server(now="2026-01-01"))
        job = {"id": "tea", "func": "tasks:tea", "args": ["<b>green</b>"], "trigger": "cron", "hour": 9}
        self.world.call("POST", "/scheduler/jobs", job)
        self.world.call("PUT", "functions/tasks:tea", {"result": "raises", "message": "no <i>water</i>"})
        self.world.call("POST", "clock/advance", {"by": "P1D"})
        page = self.live()
        page.click("#jobs .what")
        for text in ["tasks:tea", '["<b>green</b>"]', "no <i>water</i>"]:
            expect(page.locator("#details")).to_contain_text(text)
        page.evaluate("openRun('flask:tea', Date.parse('2026-01-01T09:00:00Z'))")
        expect(page.locator("#say")).not_to_contain_text("webhook")

        self.world.call("POST", "/scheduler/pause")
        for part in ["#notices", "#jobs", "#details"]:
            expect(page.locator(part)).to_contain_text("scheduler is paused")
        expect(page.locator("#details").get_by_role("button", name="Pause")).to_be_visible()
        self.world.call("POST", "/scheduler/resume")
        expect(page.locator("#notices")).to_be_hidden()
