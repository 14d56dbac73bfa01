"""What the page shows and keeps while webhooks and requests arrive."""

import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

from playwright.sync_api import expect
from support import KEY, Server
from test_page import InBrowser

SELECTION = "getSelection().toString()"


class Login(BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.send_response_only(200 if self.path == "/login" else 302)
        self.send_header("Location", "/login")
        self.end_headers()

    do_GET = do_POST


class LiveUpdateTests(InBrowser):
    def setUp(self):
        super().setUp()
        self.world = self.enterContext(Server(now="2026-01-01"))
        self.world.job("Digest", "0 0 9 * * *", executorId=456)
        self.advance()

    def advance(self):
        self.world.call("POST", "clock/advance", {"by": "P1D"})

    def test_selected_text_outlasts_a_webhook(self):
        views = [("open=delivery-1", "#details pre"), ("tab=faults", "#list h2"), ("open=job-1", "#details dl")]
        for count, (view, selector) in enumerate(views, 2):
            page = self.live(f"#{view}")
            page.locator(selector).first.select_text()
            selected = page.evaluate(SELECTION).strip()
            self.advance()
            expect(page.locator("[data-tab=deliveries]")).to_contain_text(str(count))
            page.wait_for_timeout(500)
            self.assertTrue(selected)
            self.assertEqual(page.evaluate(SELECTION).strip(), selected)
        held = page.locator(selector).text_content()
        page.evaluate("getSelection().removeAllRanges()")
        expect(page.locator(selector)).not_to_have_text(held)

    def test_a_fault_that_is_used_up_is_not_on(self):
        self.world.call("PUT", "faults/status", {"times": 1})
        page = self.live("#tab=faults")
        expect(page.locator("#alerts")).to_contain_text("1 fault on")
        self.world.call("GET", "/api/v1/jobs", None, KEY, ok=False)
        expect(page.locator("#list h2").first).to_have_text("Used up")
        expect(page.locator("#alerts")).not_to_contain_text("fault")
        expect(page.locator("[data-tab=faults]")).to_have_text("Faults")

    def test_a_fault_ends_with_its_time_under_a_running_clock(self):
        self.world.call("PUT", "clock", {"mode": "real"})
        page = self.live("#tab=faults")
        self.world.call("PUT", "faults/status", {"for": "PT2S"})
        expect(page.locator("#list h2").first).to_have_text("Used up")

    def test_a_redirect_is_named(self):
        app = self.enterContext(HTTPServer(("127.0.0.1", 0), Login))
        threading.Thread(target=app.serve_forever, daemon=True).start()
        self.addCleanup(app.shutdown)
        url = f"http://127.0.0.1:{app.server_port}"
        executor = {"name": "App", "type": "webhook_url", "webhookUrl": url, "webhookMethod": "POST"}
        self.world.call("PUT", "/api/v1/executors/456", {**executor, "modifiedBy": "me"}, KEY)
        self.advance()
        page = self.live("#open=delivery-2")
        expect(page.locator("#list")).to_contain_text("Redirect, 200")
        expect(page.locator("#details")).to_contain_text(f"Redirected with 302 to {url}/login, as GET")
