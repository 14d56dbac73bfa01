"""Deleting a job, and double clicks."""

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from support import Server, wait_until
from test_page import LOADED, InBrowser


class ButtonTests(InBrowser):
    def setUp(self):
        super().setUp()
        self.world = self.enterContext(Server(now="2026-01-01"))
        self.world.job("<b>tea</b>", "0 9 * * *")

    def ids(self):
        return [job["id"] for job in self.world.call("GET", "jobs")["jobs"]]

    def clicks(self, page, button, count, interval=0.12):
        """A series of clicks at one point. Each has its own time stamp, so a busy machine does not stretch them."""
        expect(button).to_be_enabled()
        box = button.bounding_box()
        point = {"x": box["x"] + box["width"] / 2, "y": box["y"] + box["height"] / 2, "button": "left"}
        session, start = page.context.new_cdp_session(page), page.evaluate("Date.now() / 1000")
        for number in range(1, count + 1):
            for kind in ("mousePressed", "mouseReleased"):
                event = {**point, "type": kind, "clickCount": number, "timestamp": start + number * interval}
                session.send("Input.dispatchMouseEvent", event)
            page.wait_for_timeout(100)
            wait_until(page, f"!state.moving && {LOADED}")

    def test_a_job_is_deleted_after_a_question_that_names_it(self):
        self.world.call("POST", "/scheduler/jobs", {"id": "a/b", "func": "tasks:tea", "trigger": "cron", "hour": 10})
        page = self.live()
        question = page.get_by_role("dialog")
        for job, name, left in [("1", "<b>tea</b>", ["flask:a/b"]), ("flask:a/b", "a/b", [])]:
            before = self.ids()
            page.click(f'.job[data-job="{job}"] .what')
            page.get_by_role("button", name="Delete", exact=True).click()
            expect(question).to_contain_text(f"Delete job {job}?")
            expect(question).to_contain_text(name)
            self.assertEqual(Axe().run(page).violations_count, 0)
            page.keyboard.press("Enter")
            expect(question).to_be_hidden()
            self.assertEqual(self.ids(), before)
            page.get_by_role("button", name="Delete", exact=True).click()
            self.clicks(page, question.get_by_role("button", name="Delete job"), 2)
            expect(page.locator("#say")).to_contain_text(f"Job {job} is deleted")
            expect(page.locator("#details")).to_be_hidden()
            self.assertEqual(self.ids(), left)

    def test_a_double_click_acts_once(self):
        page = self.live()

        def twice(name):
            self.clicks(page, page.locator("#journal").get_by_role("button", name=name).last, 2)

        page.click("#jobs .what")
        twice("Pause")
        expect(page.get_by_role("button", name="Resume")).to_be_visible()
        twice("Run <b>tea</b> now")
        expect(page.get_by_role("button", name="Send again")).to_be_visible()
        self.assertEqual(self.world.call("GET", "deliveries")["total"], 1)
        twice("Send again")
        expect(page.locator("#details")).to_contain_text("Sent again")
        self.assertEqual(self.world.call("GET", "deliveries")["total"], 2)

        page.get_by_role("tab", name="New job").click()
        page.fill("#sentence", "every day at 7")
        twice("Create job")
        expect(page.locator("#say")).to_contain_text("Job created")
        self.assertEqual(self.ids(), [1, 2])

        page.evaluate("open('fault-slow')")
        twice("Switch on")
        expect(page.get_by_role("button", name="Switch off")).to_be_visible()
        self.assertEqual(len(self.world.call("GET", "faults")["faults"]), 1)

    def test_a_clock_button_ignores_only_a_double_click(self):
        page = self.live()
        hour = page.locator("[data-move=PT1H]")
        for count, interval, time in [(2, 0.12, "01"), (2, 0.35, "03"), (3, 0.12, "06"), (5, 0.2, "11")]:
            self.clicks(page, hour, count, interval)
            expect(page.locator("#now")).to_have_text(f"{time}:00:00")
            self.assertEqual(self.now(), f"2026-01-01T{time}:00:00Z")
        self.clicks(page, page.locator("[data-move=next]"), 3)
        expect(page.locator("#date")).to_have_text("Sunday 4 January 2026")

    def test_clicks_during_a_slow_advance_add_up(self):
        self.world.call("PUT", "faults/webhook-slow", {"delay": "PT1S"})
        page = self.live()
        box = page.locator("[data-move=P1D]").bounding_box()
        for _ in range(3):
            page.mouse.click(box["x"] + 5, box["y"] + 5)
        expect(page.locator("#date")).to_have_text("Sunday 4 January 2026")
