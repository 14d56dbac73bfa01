"""The page in a real browser: what a person does with it, and what can befall it."""

import gzip
import re
import unittest

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from support import KEY, Server, Wire, browser, furnish, wait_until

expect.set_options(timeout=15_000)
LOADED = "Boolean(state.loaded) && !isLoading && !waiting.size"


class InBrowser(unittest.TestCase):
    world = None

    @classmethod
    def setUpClass(cls):
        cls.browser = cls.enterClassContext(browser())

    def setUp(self):
        self.errors = []

    def open(self, address="", width=1440, height=900, world=None, **context):
        """The page of this test's world; whatever the browser complains of fails the test."""
        context = self.browser.new_context(viewport={"width": width, "height": height}, **context)
        self.addCleanup(context.close)
        page = context.new_page()
        page.on("pageerror", lambda error: self.errors.append(f"{error} {error.stack}"))
        page.on("console", lambda message: self.errors.append(message.text) if "Content Security" in message.text else None)
        page.goto((world or self.world).url + "/" + address)
        return page

    def live(self, *arguments, **members):
        """The same, with a world that is there, and shown."""
        if self.world:
            self.world.call("GET", "clock")
        page = self.open(*arguments, **members)
        expect(page.locator("#link")).to_have_text("Live")
        expect(page.locator("body")).not_to_have_class(re.compile("loading"))
        return page

    def tearDown(self):
        self.assertEqual(self.errors, [])

    def now(self):
        return self.world.call("GET", "clock")["now"]


class PageTests(InBrowser):
    """On a server that all share; each test has a world of its own, which nobody has to set up."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.server = cls.enterClassContext(Server())

    def setUp(self):
        super().setUp()
        self.world = self.server.world(self.id().rsplit(".", 1)[1])

    def status(self, path):
        self.world.call("GET", path, None, KEY, ok=False)
        return self.world.call("GET", "requests")["requests"][-1]["status"]

    # ---- the ways of a person ------------------------------------------------------------------------------

    def test_a_recording_is_saved(self):
        self.status("/api/v1/projects")
        page = self.live()
        with page.expect_download() as download:
            page.get_by_role("button", name="Save recording").click()
        self.assertEqual(download.value.suggested_filename, "test_a_recording_is_saved.json")
        self.assertIn('"path":"/api/v1/projects"', download.value.path().read_text())

    def test_time_is_seen_then_moved_then_undone(self):
        self.world.freeze("2026-01-01T08:30:00Z")
        self.world.job("tea", "0 9 * * *")
        page = self.live()
        expect(page.locator("#now")).to_have_text("08:30:00")
        expect(page.locator("#thenDate")).to_have_text("Next run in 30 min")
        page.hover("[data-move=P7D]")
        expect(page.locator("#thenRuns")).to_have_text("Would run 7 runs of 1 job")
        expect(page.locator(".job .next")).to_have_text("7 runs")
        self.assertEqual(self.now(), "2026-01-01T08:30:00Z")
        page.click("[data-move=P7D]")
        expect(page.locator("#say")).to_contain_text("Ran 7 runs, all succeeded")
        expect(page.locator("#date")).to_have_text("Thursday 8 January 2026")
        self.assertEqual(self.now(), "2026-01-08T08:30:00Z")
        page.get_by_role("button", name="Undo", exact=True).click()
        expect(page.locator("#date")).to_have_text("Thursday 1 January 2026")
        self.assertEqual(self.now(), "2026-01-01T08:30:00Z")

    def test_time_is_chosen_by_keys_and_by_words(self):
        self.world.freeze("2026-01-01T08:30:00Z")
        self.world.job("tea", "0 9 * * *")
        page = self.live()
        page.keyboard.press("n")
        expect(page.locator("#then")).to_have_text("09:00:00")
        page.keyboard.press("n")
        expect(page.locator("#thenDate")).to_contain_text("Friday 2 January")
        page.keyboard.press("Escape")
        expect(page.locator("#thenDate")).to_contain_text("Next run")
        page.keyboard.press("t")
        page.keyboard.type("Monday 10:15")
        expect(page.locator("#thenRuns")).to_have_text("Would run 5 runs of 1 job")
        page.keyboard.press("Enter")
        expect(page.locator("#now")).to_have_text("10:15:00")
        self.assertEqual(self.now(), "2026-01-05T10:15:00Z")

    def test_a_clock_that_runs_goes_on_from_where_it_is_moved_to(self):
        self.world.job("tea", "0 9 * * *")
        page = self.live()
        expect(page.locator("#mode")).to_have_value("real")
        page.click("[data-move=P1D]")
        expect(page.locator("#say")).to_contain_text("Ran 1 run")
        expect(page.locator("#mode")).to_have_value("running")
        with page.expect_response(lambda each: each.request.method == "PUT" and each.url.endswith("/clock")):
            page.select_option("#mode", "real")
        expect(page.locator("#mode")).to_have_value("real")
        self.assertEqual(self.world.call("GET", "clock")["mode"], "real")

    def test_the_clock_that_runs_is_shown_as_it_is(self):
        self.world.freeze("2026-01-01T08:30:00Z")
        self.world.job("tea", "0 9 * * *")
        page = self.live("#zone=UTC")
        page.select_option("#mode", "real")
        expect(page.locator("#mode")).to_have_value("real")
        follows = lambda: wait_until(page, f"shown > {page.evaluate('now()')} + 1500 && Math.abs(now() - shown) < 1000")
        wait_until(page, "state.clock.mode === 'real'")
        follows()
        # An hour on and back: nothing has stopped it, and it runs again.
        page.click("[data-move=PT1H]")
        expect(page.locator("#say")).to_contain_text(re.compile("^(Nothing ran|Ran 1 run)"))
        page.get_by_role("button", name="Undo", exact=True).click()
        expect(page.locator("#mode")).to_have_value("real")
        wait_until(page, "state.clock.mode === 'real'")
        follows()

    def test_a_time_is_read_whole_or_not_at_all(self):
        self.world.freeze("2026-01-01T08:30:00Z")          # a Thursday
        page = self.live("#zone=UTC")
        for text, time in {
            "Monday 9am": "01-05T09:00", "Monday 9": "01-05T09:00", "mon": "01-05T00:00", "thursday 9:15": "01-01T09:15", "Thu 8:00": "01-08T08:00",
            "tomorrow": "01-02T00:00", "tomorrow 18:00": "01-02T18:00", "today at 6 pm": "01-01T18:00", "6pm": "01-01T18:00", "8:00": "01-02T08:00",
            "1 April 9:00": "04-01T09:00", "April 1st": "04-01T00:00", "12am": "01-02T00:00", "noon": "01-01T12:00", "in 2 hours": "01-01T10:30",
            "+90 min": "01-01T10:00", "in 1 week": "01-08T08:30", "2026-04-01": "04-01T00:00", "2026-04-01T09:00": "04-01T09:00",
            "2026-04-01T09:00+02:00": "04-01T07:00",
        }.items():
            self.assertEqual(page.evaluate("text => { const at = readTime(text); return at ? iso(at) : null }", text), f"2026-{time}:00Z", text)
        for text in ["25:99", "13pm", "Monday foo", "Monday Tuesday", "30 February", "today 8:00", "2020-01-01", "next Friday", "9", "April", ""]:
            self.assertTrue(page.evaluate("text => Number.isNaN(readTime(text))", text), text)
        page.keyboard.press("t")
        page.keyboard.type("25:99")
        expect(page.locator("#say")).to_contain_text("Not a future time")
        page.keyboard.press("Enter")
        self.assertEqual(self.now(), "2026-01-01T08:30:00Z")

    def test_enter_moves_the_clock_also_after_a_click_on_a_button(self):
        self.world.freeze("2026-01-01T08:30:00Z")
        self.world.job("tea", "0 9 * * *")
        page = self.live()
        page.get_by_role("button", name="Week", exact=True).click()
        page.keyboard.press("h")
        expect(page.locator("#thenRuns")).to_contain_text("Would run 1 run")
        page.keyboard.press("Enter")
        expect(page.locator("#say")).to_contain_text("Ran 1 run")
        self.assertEqual(self.now(), "2026-01-01T09:30:00Z")
        page.keyboard.press("h")
        page.get_by_role("button", name="Cancel").focus()
        page.keyboard.press("Enter")
        expect(page.locator("#thenDate")).to_contain_text("Next run")
        self.assertEqual(self.now(), "2026-01-01T09:30:00Z")

    def test_any_tab_undoes_the_last_move(self):
        self.world.freeze("2026-01-01T08:30:00Z")
        first, second = self.live("#zone=UTC"), self.live("#zone=UTC")
        for page, date in [(first, "Friday 2"), (second, "Saturday 3")]:
            page.click("[data-move=P1D]")
            expect(page.locator("#say")).to_contain_text("Nothing ran")
            expect(second.locator("#date")).to_contain_text(date)
        for page, time in [(first, "Fri 2 Jan 08:30"), (second, "Thu 1 Jan 08:30")]:
            page.get_by_role("button", name="Undo", exact=True).click()
            expect(page.locator("#note")).to_have_text(f"Back at {time}")
        self.assertEqual(self.now(), "2026-01-01T08:30:00Z")
        expect(first.get_by_role("button", name="Undo", exact=True)).to_be_hidden()
        self.assertEqual(self.world.call("GET", "snapshots")["snapshots"], [])

    def test_many_jobs_leave_the_journal_in_reach(self):
        self.world.freeze("2026-01-01T08:30:00Z")
        self.world.call("PUT", "/api/v1/accounts/123/execution-count", {"count": 100_000}, KEY, ok=False)
        jobs = [{"projectId": 123, "timezone": "UTC", "spec": "0 9 * * *", "data": f"tea {i}", "createdBy": "ada"} for i in range(100)]
        for _ in range(3):
            self.world.call("POST", "/api/v1/jobs", jobs, KEY)
        self.world.call("POST", "/api/v1/jobs", [{**jobs[0], "retryMax": 50}], KEY, ok=False)
        for width, height in [(375, 800), (1400, 600)]:
            page = self.live(width=width, height=height)
            expect(page.locator(".job")).to_have_count(300)
            page.locator("#alerts").get_by_text("violation").click()
            expect(page.locator("#list .line").first).to_be_in_viewport()
            # The lanes of rows far below are drawn as they are looked at.
            page.evaluate("lanes.scrollTop = lanes.scrollHeight")
            expect(page.locator(".job .planned").last).to_have_attribute("d", re.compile("M"))

    def test_ignored_input_is_shown_as_text(self):
        self.world.call("GET", "/api/v1/jobs?limt=1&%3Cb%3E=2", None, KEY)
        page = self.live()
        page.locator("#alerts").get_by_text("ignored input").click()
        page.locator("#list").get_by_text("did you mean limit?").click()
        expect(page.locator("#details")).to_contain_text('ignores the query parameter "<b>"')

    def test_a_run_on_the_timetable_opens_its_webhook(self):
        self.world.freeze("2026-01-01T00:00:00Z")
        self.world.call("PUT", "sinks/quickstart", {"answers": [{"status": 200}, {"status": 503}]})
        self.world.job("tea", "0 */6 * * *")
        self.world.call("POST", "clock/advance", {"by": "PT7H"})
        page = self.live()
        expect(page.locator(".lane .failed")).to_have_attribute("d", re.compile("M"))
        expect(page.locator(".lane .planned")).to_have_attribute("d", re.compile("M"))
        page.locator("button.what").focus()
        page.keyboard.press("ArrowLeft")
        expect(page.locator("#tip")).to_have_text("06:00 failed")
        ring = page.locator(".lane .cursor").bounding_box()
        page.mouse.click(ring["x"] + ring["width"] / 2, ring["y"] + ring["height"] / 2)
        expect(page.locator("#details")).to_contain_text("503 after")
        self.assertIn("open=delivery-2", page.url)
        # A link shows the same to a colleague.
        expect(self.live("#" + page.url.split("#")[1]).locator("#details")).to_contain_text("503 after")

    def test_the_timetable_is_zoomed_and_drawn_aside(self):
        self.world.freeze("2026-01-01T00:00:00Z")
        self.world.job("tea", "0 9 * * *")
        page = self.live()
        page.click("text=Month")
        marks = lambda: page.locator(".lane .planned").get_attribute("d").count("M")
        expect(page.locator("#ruler")).to_contain_text("Mon 5 Jan")
        lane = page.locator(".lane").bounding_box()
        page.mouse.move(lane["x"] + 500, lane["y"] + 9)
        page.mouse.down()
        page.mouse.move(lane["x"] + 100, lane["y"] + 9, steps=4)
        page.mouse.up()
        expect(page.locator("#ruler")).to_contain_text("Mon 9 Feb")
        self.assertGreater(marks(), 0)

    def test_a_job_is_run_paused_and_resumed(self):
        self.world.freeze("2026-01-01T00:00:00Z")
        self.world.job("tea", "0 9 * * 1-5", timezone="Europe/Berlin")
        page = self.live()
        expect(page.locator(".words")).to_have_text("09:00 Mon–Fri")
        page.click("button.what")
        details = page.locator("#details")
        expect(details).to_contain_text("Thu 1 Jan 09:00")
        details.get_by_role("button", name="Pause").click()
        expect(page.locator(".reason")).to_have_text("Inactive")
        details.get_by_role("button", name="Resume").click()
        expect(page.locator(".job .next")).to_contain_text("09:00")
        details.get_by_role("button", name="Run tea now").click()
        expect(details).to_contain_text("/__sink/quickstart")
        self.assertEqual(self.world.call("GET", "deliveries")["total"], 1)

    def test_what_clients_do_shows_up_by_itself(self):
        page = self.live("#tab=requests")
        expect(page.locator("#list")).to_contain_text("No client has called yet")
        wrong = [{"projectId": 123, "timezone": "UTC", "spec": "0 9 * * *", "retryMax": 50}]
        self.world.call("POST", "/api/v1/jobs", wrong, KEY, ok=False)
        row = page.locator("#list button.line")
        expect(row).to_contain_text("createJobs")
        row.click()
        # The violation stands beside the value it is about.
        expect(page.locator("pre .noted").last).to_contain_text('"retryMax": 50')
        expect(page.locator("pre .noted").last).to_contain_text("at most 15")

    def test_jobs_that_are_gone_leave_the_page(self):
        project = self.world.call("POST", "/api/v1/projects", {"name": "shop", "description": "tea", "createdBy": "ada"}, KEY)["data"]["id"]
        self.world.job("tea", "0 9 * * *", projectId=project)
        self.world.call("POST", "/scheduler/jobs", {"id": "coffee", "func": "m:f", "trigger": "interval", "hours": 1})
        page = self.live()
        expect(page.locator(".job")).to_have_count(2)
        self.world.call("DELETE", f"/api/v1/projects/{project}", {"deletedBy": "ada"}, KEY)
        expect(page.locator(".job b")).to_have_text(["coffee"])

    def test_functions_are_seen_to_run(self):
        self.world.freeze("2026-01-01T08:30:00Z")
        self.world.call("POST", "/scheduler/jobs", {"id": "a/b", "func": "m:f", "trigger": "interval", "hours": 1})
        self.world.call("PUT", "functions/m:f", {"result": "raises", "message": "no tea left"})
        self.world.call("POST", "clock/advance", {"by": "PT2H"})
        page = self.live()
        expect(page.locator(".lane .failed")).to_have_attribute("d", re.compile("M"))
        expect(page.locator("#list")).to_contain_text("No webhook is logged")
        page.click("button.what")
        details = page.locator("#details")
        details.get_by_role("button", name="10:30 failed").click()
        expect(details).to_contain_text("no tea left")
        expect(details).to_be_visible()
        details.get_by_role("button", name="Pause").click()
        expect(page.locator(".reason")).to_have_text("Inactive")

    def test_a_webhook_is_filtered_and_sent_again(self):
        self.world.freeze("2026-01-01T00:00:00Z")
        self.world.call("PUT", "sinks/quickstart", {"answers": [{"status": 503}, {"status": 200}]})
        self.world.job("tea", "0 9 * * *")
        self.world.call("POST", "clock/advance", {"by": "P3D"})
        page = self.live()
        rows = page.locator("#list button.line")
        expect(rows).to_have_count(3)
        page.locator("#filters").get_by_text("Failed").click()
        expect(rows).to_have_count(1)
        rows.click()
        page.get_by_role("button", name="Send again").click()
        expect(page.locator("#details")).to_contain_text("200 after")
        rows.click()
        expect(page.locator("#details .segments button")).to_have_text(["Attempt 1", re.compile("^Sent again")])
        self.assertEqual(self.world.call("GET", "deliveries")["total"], 4)

    def test_what_was_undone_is_marked_also_where_it_is_narrow(self):
        self.world.job("tea", "0 9 * * *")
        page = self.live(width=375)
        page.click("[data-move=P7D]")
        expect(page.locator("#say")).to_contain_text("Ran 7 runs")
        page.get_by_role("button", name="Undo", exact=True).click()
        expect(page.locator("#mode")).to_have_value("real")
        expect(page.locator("#list .line").first).to_contain_text("Undone")

    def test_runs_before_a_return_to_real_time_are_explained_and_not_undone(self):
        for text in ["water the plants", "feed the cat"]:
            self.world.job('{"user": "ada@example.com", "text": "%s"}' % text, "0 9 * * *")
        page = self.live()
        page.click("[data-move=P7D]")
        expect(page.locator("#say")).to_contain_text("Ran 14 runs")
        page.select_option("#mode", "real")
        expect(page.locator("#list .line").first).to_contain_text("Ran ahead")
        expect(page.locator("#list")).to_contain_text("#2 text: feed the cat")
        expect(page.locator("#list")).not_to_contain_text("Undone")
        expect(page.locator("#jobs")).to_contain_text("Already ran until")

    def test_requests_that_are_not_here_are_not_judged(self):
        self.world.call("POST", "/api/v1/jobs", [{"projectId": 123, "timezone": "UTC", "spec": "0 9 * * *", "retryMax": 50}], KEY, ok=False)
        for _ in range(100):
            self.world.call("GET", "/api/v1/projects", None, KEY)
        page = self.live("#tab=requests&only=odd")
        expect(page.locator("#list")).to_contain_text("Each of the last 100 requests agrees")
        page.get_by_role("button", name="Show older").click()
        expect(page.locator("#list .line")).to_contain_text(["createJobs"])

    def test_a_sentence_becomes_a_job(self):
        self.world.freeze("2026-01-01T00:00:00Z")
        page = self.live("#zone=UTC")
        # An empty world begins here.
        page.fill("#sentence", "every second Friday")
        expect(page.locator("#reading")).to_contain_text("could be every other week")
        page.fill("#sentence", "tea every weekday at 9am")
        expect(page.locator(".read")).to_have_text(["every weekdayMonday to Friday", "at 9am09:00"])
        expect(page.locator("#reading li")).to_have_text(["Thu 1 Jan 09:00", "Fri 2 Jan 09:00", "Mon 5 Jan 09:00", "Tue 6 Jan 09:00", "Wed 7 Jan 09:00"])
        page.press("#sentence", "Enter")
        expect(page.locator(".words")).to_have_text("09:00 Mon–Fri")
        expect(page.locator("#sentence")).to_have_value("")
        self.assertEqual(self.world.call("GET", "jobs")["jobs"][0]["spec"], "0 0 9 * * 1-5")

    def test_a_fault_is_switched_on_counts_and_is_switched_off(self):
        page = self.live("#tab=faults")
        page.locator("#list").get_by_role("button", name=re.compile("^status")).click()
        details = page.locator("#details")
        details.get_by_label("Status").fill("418")
        details.get_by_label("How often").fill("1")
        details.get_by_label("Only path").fill("/jobs")
        details.get_by_role("button", name="Switch on").click()
        expect(page.locator("#alerts")).to_have_text("1 fault on")
        expect(details).to_contain_text("Applied 0 times, 1 left")
        self.assertEqual(self.status("/api/v1/projects"), 200)
        self.assertEqual([self.status("/api/v1/jobs"), self.status("/api/v1/jobs")], [418, 200])
        expect(details).to_contain_text("Applied 1 time, 0 left")
        details.get_by_label("Status").fill("419")
        details.get_by_role("button", name="Change").click()
        expect(details).to_contain_text("Applied 0 times, 1 left")
        self.assertEqual(self.status("/api/v1/jobs"), 419)
        details.get_by_role("button", name="Switch off").click()
        expect(page.locator("#alerts")).to_have_text("")
        page.get_by_role("tab", name="Requests").click()
        expect(page.locator("#list")).to_contain_text("Fault status")

    # ---- for everybody -----------------------------------------------------------------------------------------

    def test_axe_finds_nothing(self):
        furnish(self.world)
        last = self.world.call("GET", "requests")["requests"][-1]["id"]
        for scheme, width in [("light", 1440), ("dark", 1440), ("light", 375)]:
            page = self.live(width=width, color_scheme=scheme)
            for view in ["", f"#tab=requests&open=request-{last}", "#tab=faults", "#tab=tasks", "#tab=new", "#open=job-1", "#open=delivery-9"]:
                page.goto("about:blank")
                page.goto(f"{self.world.url}/{view}")
                expect(page.locator("#link")).to_have_text("Live")
                if "open" in view:
                    expect(page.locator("#details dl")).to_be_visible()
                wait_until(page, LOADED)
                found = Axe().run(page).response["violations"]
                self.assertEqual([(rule["id"], [node["html"][:200] for node in rule["nodes"][:3]]) for rule in found], [], f"{scheme} {width} {view}")
            page.close()

    def test_nothing_is_wider_than_the_screen(self):
        furnish(self.world)
        for width in [320, 768, 1024, 1280]:
            page = self.live(width=width, height=640)
            page.hover("[data-move=P7D]")
            expect(page.locator("#thenRuns")).to_contain_text("Would run")
            for tab in ["Deliveries", "Requests", "Faults", "Tasks", "New job"]:
                page.get_by_role("tab", name=tab).click()
                self.assertLessEqual(page.evaluate("document.documentElement.scrollWidth"), width, tab)

    def test_everything_is_reached_by_tab_and_seen(self):
        self.world.job("tea", "0 9 * * *")
        page = self.live()
        reached = set()
        for _ in range(40):
            page.keyboard.press("Tab")
            reached.add(page.evaluate("document.activeElement.id || document.activeElement.className || document.activeElement.dataset.move || document.activeElement.textContent"))
            outline = page.evaluate("getComputedStyle(document.activeElement).outlineStyle")
            if page.evaluate("document.activeElement !== document.body"):
                self.assertNotEqual(outline, "none", reached)
        self.assertLessEqual({"world", "zone", "mode", "next", "until", "filter", "line", "what", "list"}, reached)

    # ---- what can befall it ---------------------------------------------------------------------------------------

    def test_markup_in_the_data_stays_text(self):
        markup = "<img src=x onerror=alert(1)>&amp;</script>"
        self.world.freeze("2026-01-01T00:00:00Z")
        executor = {"name": markup, "description": markup, "type": "webhook_url", "webhookUrl": f"/__sink/{markup.replace('/', '')}", "webhookMethod": "POST", "createdBy": markup}
        executor = self.world.call("POST", "/api/v1/executors", executor, KEY)["data"]["id"]
        job = self.world.job(markup, "0 9 * * *", executorId=executor)
        self.world.call("POST", "clock/advance", {"by": "P2D"})
        self.world.call("POST", f"/api/v1/{'%3Cimg%3E'}?a=%3Cimg%3E", {markup: markup}, {**KEY, "X-A": markup}, ok=False)
        page = self.live()
        page.on("dialog", lambda dialog: self.errors.append(dialog.message))
        for view in [f"open=job-{job}", "open=delivery-1", "tab=requests&open=request-2", f"jobs={markup}", f"open={markup}", f"tab=requests&only={markup}"]:
            page.goto("about:blank")
            page.goto(f"{self.world.url}/#{view}")
            expect(page.locator("#link")).to_have_text("Live")
            wait_until(page, LOADED)
            self.assertEqual(page.locator("img, body script").count(), 0, view)
        page.goto(f"{self.world.url}/?#open=job-{job}")
        expect(page.locator("#details h2")).to_have_text(markup)

    def test_a_long_advance_is_followed_and_can_be_stopped(self):
        # Each of the 86,400 webhooks takes 50 ms, so the advance cannot end before it is stopped.
        self.world.call("PUT", "sinks/quickstart", {"answers": [{"status": 200, "delay": "PT0.05S"}]})
        self.world.freeze("2026-01-01T00:00:00Z")
        self.world.call("PUT", "/api/v1/accounts/123/execution-count", {"count": 100_000_000}, KEY)
        self.world.job("tick", "* * * * * *")
        page = self.live("#zone=UTC")
        page.keyboard.press("t")
        page.keyboard.type("2026-01-02")
        expect(page.locator("#thenRuns")).to_contain_text("Would run")
        page.keyboard.press("Enter")
        expect(page.locator("#thenRuns")).to_contain_text(re.compile(r"[1-9][\d,]* runs so far"))
        page.get_by_role("button", name="Stop here").click()
        expect(page.locator("#say")).to_contain_text("Stopped. Ran")
        self.assertLess(self.now(), "2026-01-02")
        page.get_by_role("button", name="Undo", exact=True).click()
        expect(page.locator("#date")).to_have_text("Thursday 1 January 2026")

    def test_a_world_is_not_made_by_looking_at_it(self):
        page = self.open()
        expect(page.locator("#jobs")).to_contain_text("There is no world")
        page.keyboard.press("2")
        # The page asks for the list of worlds every second.
        page.wait_for_event("response", lambda response: response.url.endswith("/worlds"))
        names = lambda: [world["name"] for world in self.server.call("GET", "worlds")["worlds"]]
        self.assertNotIn(self.world.name, names())
        self.world.job("tea", "0 9 * * *")
        expect(page.locator(".job b")).to_have_text("tea")

    def test_it_is_small(self):
        files = [self.server.fetch(path) for path in ["/", "/page.js", "/style.css"]]
        self.assertLess(sum(len(gzip.compress(file)) for file in files), 60_000)


class ServerTests(InBrowser):
    """Each with a server of its own."""

    def test_a_restarted_server_is_found_again(self):
        with Server() as server:
            server.job("tea", "0 9 * * *")
            page = self.live(world=server)
            expect(page.locator(".job b")).to_have_text("tea")
            server.stop()
            expect(page.locator("#link")).to_have_text("No connection")
            expect(page.locator("[data-move=P1D]")).to_be_disabled()
            expect(page.locator(".job b")).to_have_text("tea")
            server.start()
            server.job("coffee", "0 9 * * *")
            expect(page.locator(".job b")).to_have_text("coffee")
            expect(page.locator("#link")).to_have_text("Live")

    def test_a_cut_stream_goes_on_and_loses_nothing(self):
        with Server() as server, Wire(server.port) as wire:
            page = self.live("#tab=new", world=wire)
            expect(page.locator("#sentence")).to_be_visible()
            wire.cut()
            expect(page.locator("#link")).to_have_text("No connection")
            page.fill("#sentence", "every day at noon")
            expect(page.locator("#reading")).to_have_text("No connection")
            server.job("tea", "0 9 * * *")
            wire.mend()
            expect(page.locator(".job b")).to_have_text("tea")
            expect(page.locator("#reading li")).to_have_count(5)

    def test_the_token_is_asked_for_once_and_goes_with_the_stream(self):
        with Server(admin_token="s3cret") as server:
            page = self.open(world=server)
            page.fill("#tokenText", "wrong")
            page.keyboard.press("Enter")
            expect(page.locator("#tokenSays")).to_have_text("Incorrect token.")
            page.fill("#tokenText", "s3cret")
            page.keyboard.press("Enter")
            expect(page.locator("#link")).to_have_text("Live")
            server.call("POST", "jobs", {"data": "tea", "spec": "0 9 * * *"}, {"Authorization": "Bearer s3cret"})
            expect(page.locator(".job b")).to_have_text("tea")
            page.reload()
            expect(page.locator(".job b")).to_have_text("tea")


if __name__ == "__main__":
    unittest.main()
