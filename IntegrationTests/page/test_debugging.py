"""Debugging a handler with the web UI: pending webhooks, exact bodies, copying, the keyboard and Undo."""

import subprocess
import threading
from datetime import datetime, timedelta
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from playwright.sync_api import expect

from scheduler0_mock.binary import find_program
from support import Server
from test_page import InBrowser


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.server.resume.wait()
        self.send_response_only(200)
        self.end_headers()
        self.wfile.write(b'{"order":1970670598291982290,"price":1.10}')


class DebuggingTests(InBrowser):
    def setUp(self):
        super().setUp()
        self.world = self.enterContext(Server(now="2026-01-01", webhook_timeout="none"))
        self.world.job("tea", "0 0 9 * * *")

    def paused_handler(self):
        app = self.enterContext(ThreadingHTTPServer(("127.0.0.1", 0), Handler))
        app.resume = threading.Event()
        threading.Thread(target=app.serve_forever, args=[0.01], daemon=True).start()
        self.addCleanup(app.shutdown)
        self.addCleanup(app.resume.set)
        forwarding = {"to": f"http://127.0.0.1:{app.server_port}", "path": "/due", "webhookSecret": "hush-1234"}
        self.world.call("PUT", "forwarding", forwarding)
        return app.resume

    def test_a_404_for_the_sample_executors_path_names_the_option(self):
        self.world = self.enterContext(Server(now="2026-01-01", forward_to=f"{self.world.url}/app"))
        self.world.job("tea", "0 0 9 * * *")
        page = self.live()
        page.click("[data-move=next]")
        expect(page.locator("#say")).to_contain_text("--forward-path")
        page.click("[data-key=delivery-1]")
        expect(page.locator("#details")).to_contain_text("--forward-path")

    def test_a_pending_webhook_is_shown_and_then_its_exact_response(self):
        resume, page = self.paused_handler(), self.live()
        row = page.locator(".job").bounding_box()
        page.click("[data-move=next]")
        expect(page.locator("#pending")).to_contain_text("#1 tea at http://127.0.0.1")
        self.assertEqual(page.locator(".job").bounding_box(), row)
        expect(page.locator("#jobs")).to_contain_text("Being handled")
        resume.set()
        expect(page.locator("#pending")).to_be_hidden()
        page.click("[data-key=delivery-1]")
        expect(page.locator("#details")).to_contain_text('"order": 1970670598291982290, "price": 1.10')
        self.assertRegex(page.text_content("[data-key=delivery-1] .right"), r"^[\d.]+ s$")
        self.assertEqual(page.evaluate("[999, 14020, 600000].map(durationText)"), ["999 ms", "14 s", "10 min"])
        steps = self.world.call("GET", "recording")["steps"]
        self.assertEqual(sum(step["request"].get("path") == "/jobs" for step in steps), 1)

    def test_copy_shows_the_text_on_a_plain_http_host(self):
        self.paused_handler().set()
        self.world.call("POST", "jobs/1/run")
        page = self.live()
        page.goto(f"http://devbox:{self.world.port}/#open=delivery-1")
        page.get_by_role("button", name="Copy as curl").click()
        expect(page.locator("#copy")).to_contain_text("Secrets are masked")
        self.assertIn("x-webhook-secret: ***", page.evaluate("getSelection().toString()"))

    def test_enter_goes_to_the_first_match_of_what_was_typed(self):
        self.world.job("coffee", "0 0 10 * * *")
        self.world.call("POST", "clock/advance", {"by": "P1D"})
        cases = [("api", "deleteExecutor", "operation-deleteExecutor"), ("deliveries", "job:1", "delivery-1")]
        for tab, text, key in cases:
            page = self.live(f"#tab={tab}")
            page.fill("#search", text)
            page.keyboard.press("Enter")
            expect(page.locator(f"[data-key={key}]")).to_be_focused()

    def test_j_moves_through_the_tab_that_a_digit_chose(self):
        page = self.live()
        page.keyboard.press("3")
        expect(page.locator("#list .line").first).to_be_visible()
        page.keyboard.type("jj")
        expect(page.locator("#list .line").nth(1)).to_be_focused()

    def test_undo_asks_before_it_deletes_a_job(self):
        page = self.live()
        page.click("[data-move=P1D]")
        undo = page.get_by_role("button", name="Undo", exact=True)
        expect(undo).to_be_visible()
        self.world.job("coffee", "0 0 10 * * *")
        undo.click()
        expect(page.locator("#undo")).to_contain_text("POST /__admin/jobs")
        page.get_by_role("button", name="Cancel").click()
        self.assertEqual(self.world.call("GET", "jobs")["total"], 2)
        undo.click()
        page.get_by_role("button", name="Undo everything").click()
        expect(page.locator("#jobs .job")).to_have_count(1)
        page.get_by_role("button", name="Redo", exact=True).click()
        expect(page.locator("#jobs .job")).to_have_count(2)

    def test_a_running_clock_runs_on_after_two_moves_which_can_be_undone(self):
        self.world.call("PUT", "clock", {"mode": "real"})
        page = self.live()
        for _ in range(2):
            with page.expect_response("**/clock/advance?undoable*"):
                page.click("[data-move=P1D]")
            expect(page.locator("#mode")).to_have_value("running")
        self.world.call("POST", "clock/undo")
        soon = datetime.fromisoformat(self.world.call("GET", "clock")["now"]) + timedelta(days=1, seconds=5)
        self.world.call("POST", "jobs", {"data": "by itself", "startDate": soon.isoformat()})
        expect(page.locator("#jobs .job")).to_have_count(2)
        page.click("[data-move=P1D]")
        expect(page.locator("#list .line").first).to_contain_text("by itself", timeout=20_000)
        undo = page.get_by_role("button", name="Undo", exact=True)
        with page.expect_response("**/clock/undo"):
            undo.click()
        expect(page.locator("#say")).to_contain_text("Back at")
        undo.click()
        page.get_by_role("button", name="Undo everything").click()
        expect(page.locator("#mode")).to_have_value("real")

    def test_undo_takes_back_a_reset(self):
        page = self.live()
        self.world.call("POST", "seed/reload")
        expect(page.locator("#jobs .job")).to_have_count(0)
        page.get_by_role("button", name="Undo", exact=True).click()
        expect(page.locator("#jobs .job")).to_have_count(1)

    def test_the_clock_keeps_its_zone_and_moves_by_months(self):
        page = self.live()
        zone = page.locator("#zone").input_value()
        for _ in range(2):
            self.world.call("POST", "jobs", {"spec": "@yearly", "timezone": "Asia/Tokyo"})
        expect(page.locator("#jobs .job")).to_have_count(3)
        expect(page.locator("#zone")).to_have_value(zone)
        for text, date in [("30d", "31 January 2026"), ("in 1 month", "28 February 2026")]:
            page.fill("#until", text)
            page.get_by_role("button", name="Move the clock").click()
            expect(page.locator("#date")).to_contain_text(date)

    def test_the_terminal_and_the_page_undo_each_others_moves(self):
        def command(*arguments):
            subprocess.run([find_program(), *arguments, "--url", self.world.url], check=True, capture_output=True)

        page = self.live()
        undo, newest = page.get_by_role("button", name="Undo", exact=True), page.locator("#list .line").first
        command("advance", "1d")
        undo.click()
        expect(newest).to_contain_text("Undone")
        page.click("[data-move=P1D]")
        expect(page.locator("#say")).to_contain_text("Ran 1 run")
        expect(newest).not_to_contain_text("Undone")
        command("undo")
        expect(newest).to_contain_text("Undone")
        expect(undo).to_be_hidden()
        expect(page.locator("#say")).not_to_contain_text("Ran 1 run")

    def test_undo_asks_about_a_change_during_the_advance(self):
        resume, page = self.paused_handler(), self.live()
        for change in [("POST", "jobs", {"spec": "@yearly"}), ("PUT", "jobs/1", {"status": "inactive"})]:
            resume.clear()
            page.click("[data-move=P1D]")
            expect(page.locator("#pending")).to_be_visible()
            self.world.call(*change)
            resume.set()
            page.get_by_role("button", name="Undo", exact=True).click()
            page.get_by_role("button", name="Cancel").click()
            expect(page.locator("#pending")).to_be_hidden()

    def test_undo_asks_about_a_changed_parameter_of_a_fault(self):
        self.world.call("PUT", "faults/slow", {"delay": "1ms"})
        page = self.live()
        page.click("[data-move=P1D]")
        expect(page.locator("#say")).to_contain_text("Ran 1 run")
        self.world.call("PUT", "faults/slow", {"delay": "2ms"})
        page.get_by_role("button", name="Undo", exact=True).click()
        expect(page.get_by_role("button", name="Undo everything")).to_be_visible()

    def test_undo_does_not_ask_about_what_the_time_has_changed(self):
        jobs = [{"startDate": "+1h", "executorId": 456}, {"spec": "@hourly", "endDate": "+3h"}]
        self.world.call("PUT", "state", {"jobs": jobs})
        once = {"id": "once", "func": "tasks:once", "trigger": "date", "run_date": "2026-01-01T05:00:00+00:00"}
        self.world.call("POST", "/scheduler/jobs", once)
        self.world.call("PUT", "faults/webhook-status", {"times": 1})
        page = self.live()
        page.click("[data-move=P1D]")
        page.get_by_role("button", name="Undo", exact=True).click()
        expect(page.locator("#say")).to_contain_text("Back at")

    def test_marks_show_the_known_outcomes_while_a_handler_is_paused(self):
        for hour in (9, 7):
            self.world.job("fails", f"0 0 {hour} * * *")
        for job in (2, 3):
            self.world.call("PUT", f"faults/job-{job}", {"fault": "webhook-status", "where": {"job": job}})
        resume, page = self.paused_handler(), self.live()

        def expect_marks(*kinds):
            for job, kind in enumerate(kinds, 1):
                drawn = page.locator(f".lane[data-job='{job}'] :is(.success, .failed, .running)[d^=M]")
                expect(drawn).to_have_class([kind])

        page.click("[data-move=P1D]")
        expect_marks("running", "failed", "failed")
        page = self.live()
        expect_marks("running", "failed", "failed")
        page.get_by_role("button", name="Stop here").click()
        expect(page.get_by_role("button", name="Stop here")).to_be_hidden()
        resume.set()
        expect_marks("success", "failed", "failed")
