"""A note or a banner moves no control, covers none, and can be read whole."""

from playwright.sync_api import expect
from support import Server
from test_page import InBrowser

WIDTHS = (1920, 1440, 1340, 1339, 1100, 900, 899, 600, 400)
POSITIONS = """[...document.querySelectorAll("#buttons > *, #mode, #filter, .job, #tabs")]
    .map(box => box.getBoundingClientRect()).map(({ x, y }) => [x, y + scrollY])"""
OVERFLOWING = """[...document.querySelectorAll("#clock > div, #say")]
    .filter(box => box.scrollWidth > box.clientWidth + 1 || box.scrollHeight > box.clientHeight + 4)
    .map(box => box.id || box.className)"""


class NoteTests(InBrowser):
    def setUp(self):
        super().setUp()
        self.world = self.enterContext(Server(now="2026-01-01"))
        for name in ("Digest of the day " * 9, "Invoices"):
            self.world.job(name, "0 0 9 * * *", executorId=456)

    def with_jobs(self, width):
        page = self.live(width=width)
        expect(page.locator(".job")).to_have_count(2)
        return page

    def test_three_clicks_on_run_now_run_one_job(self):
        page = self.with_jobs(1440)
        box = page.get_by_label("Run Invoices now").bounding_box()
        for count in (1, 2, 3):
            page.mouse.click(box["x"] + box["width"] / 2, box["y"] + box["height"] / 2)
            expect(page.locator("#details")).to_be_visible()
            page.wait_for_url(f"**/*delivery-{count}")
        self.assertEqual([row["jobIds"] for row in self.world.call("GET", "deliveries")["deliveries"]], [[2]] * 3)

    def test_the_note_of_a_failed_run_fits(self):
        self.world.call("PUT", "sinks/quickstart", {"answers": [{"status": 500}]})
        for width in WIDTHS:
            page = self.with_jobs(width)
            before = page.evaluate(POSITIONS)
            page.evaluate("run(state.jobs[0])")
            expect(page.locator("#say")).to_contain_text("failed: answered 500")
            expect(page.get_by_role("button", name="Read all")).to_be_hidden()
            self.assertEqual((page.evaluate(POSITIONS), page.evaluate(OVERFLOWING)), (before, []), width)
            page.close()

    def test_a_note_that_does_not_fit_can_be_opened(self):
        text = "<b>no</b> plan " * 40 + "x" * 200
        for width in WIDTHS:
            page = self.with_jobs(width)
            before = page.evaluate(POSITIONS)
            page.evaluate("text => fail(new Error(text))", text)
            self.assertEqual((page.evaluate(POSITIONS), page.evaluate(OVERFLOWING)), (before, []), width)
            page.get_by_role("button", name="Read all").click()
            expect(page.get_by_role("dialog")).to_contain_text(text)
            page.close()

    def test_a_banner_moves_no_control(self):
        for width in WIDTHS:
            self.world.call("PUT", "settings", {"executionQuota": "unlimited"})
            page = self.with_jobs(width)
            before = page.evaluate(POSITIONS)
            self.world.call("PUT", "settings", {"executionQuota": 0})
            expect(page.locator("#quota")).to_be_in_viewport(ratio=1)
            self.assertEqual(page.evaluate(POSITIONS), before, width)
            page.close()

    def test_a_banner_does_not_cover_the_focused_row(self):
        # A quota of 29 allows 30 runs.
        self.world.call("PUT", "settings", {"executionQuota": 29})
        self.world.call("POST", "clock/advance", {"by": "P20D"})
        overlap = """document.activeElement.getBoundingClientRect().bottom
            - document.querySelector("#banners").getBoundingClientRect().top"""
        for width, height in [(800, 900), (1366, 625)]:
            page = self.with_jobs(width)
            page.set_viewport_size({"width": width, "height": height})
            expect(page.locator("#quota")).to_be_visible()
            page.click("[data-tab=deliveries]")
            expect(page.locator("#list button.line").nth(15)).to_be_attached()
            for _ in range(30):
                page.keyboard.press("j")
                self.assertLessEqual(page.evaluate(overlap), 1, width)
            expect(page.locator("#list button.line").last).to_be_focused()
            page.close()

    def test_the_end_of_all_runs_moves_no_control_on_a_phone(self):
        page = self.with_jobs(400)
        before = page.locator("#buttons").bounding_box()
        self.world.call("PUT", "settings", {"executionQuota": 0})
        self.world.call("POST", "clock/advance", {"by": "P1D"})
        expect(page.locator(".then")).to_contain_text("No job has a next run")
        self.assertEqual(page.locator("#buttons").bounding_box(), before)
