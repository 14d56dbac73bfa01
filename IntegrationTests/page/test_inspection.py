"""Panes, search, Data, API, the quota and the connection guide, on a laptop's screen and a phone's."""

import http.client
import json
import re
import subprocess
import sys
import tempfile
from pathlib import Path

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from support import KEY, Server, hook
from test_page import InBrowser

LAPTOP = {"width": 1366, "height": 680}
PHONE = {"width": 390, "height": 844}
MARKUP = "<img src=x onerror=alert(1)>"
# Much quicker than the pointer, for all operations in a row.
OPEN_AND_SEND = """async id => {
  state.open = `operation-${id}`;
  await drawDetails(true);
  document.querySelector("#details .main").click();
  while (!document.querySelector(".response :is(dl, .bad)")) await new Promise(done => setTimeout(done, 10));
  return $("details").textContent;
}"""


def create_jobs(world, count):
    """Hourly jobs from 09:00. The data of job 1 is {"order": "A-1"}."""
    job = {"projectId": 123, "executorId": 456, "timezone": "UTC", "spec": "0 0 * * * *", "createdBy": "ada"}
    job["startDate"] = "2026-01-01T09:00:00Z"
    jobs = [{**job, "data": json.dumps({"order": f"A-{number}"})} for number in range(1, count + 1)]
    for first in range(0, count, 100):
        world.call("POST", "/api/v1/jobs", jobs[first : first + 100], KEY)


def send(page):
    page.get_by_role("button", name="Send", exact=True).click()
    return page.locator(".response")


class LargeWorldTests(InBrowser):
    """300 jobs and 20,000 requests, of which the first five are of interest."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.world = cls.enterClassContext(Server())
        # A debug build on a busy machine needs a while for so much.
        expect.set_options(timeout=90_000)
        cls.addClassCleanup(expect.set_options, timeout=15_000)
        cls.world.freeze("2026-01-01T08:30:00Z")
        create_jobs(cls.world, 300)
        cls.world.call("GET", "/api/v1/jobs/7", None, KEY)
        cls.world.call("GET", "/api/v1/jobs/999?token=hunter2", None, KEY, ok=False)
        connection = http.client.HTTPConnection("127.0.0.1", cls.world.port)
        for _ in range(19_995):
            connection.request("GET", "/api/v1/healthcheck")
            connection.getresponse().read()
        connection.close()
        cls.world.call("POST", "clock/advance", {"by": "PT1H"})

    def test_the_whole_log_is_searched(self):
        page = self.live("#tab=requests", **LAPTOP)
        expect(page.get_by_role("tab", name="Requests")).to_have_text("Requests 20,000")
        rows = page.locator("#list button.line")
        for search, paths in {"status:404": ["/jobs/999"], "job:7": ["/jobs/7", "/jobs"], "a-250": ["/jobs"]}.items():
            page.keyboard.press("s")
            page.keyboard.insert_text(search)
            expect(rows).to_have_text([re.compile(f"/api/v1{path}") for path in paths])
            expect(page.locator("#found")).to_have_text(f"{len(paths)} found")
            page.keyboard.press("ArrowDown")
        page.keyboard.press("Enter")
        expect(page.locator("#details").get_by_text("A-250")).to_be_in_viewport()
        self.assertEqual(page.evaluate("CSS.highlights.get('match').size"), 1)
        self.assertIn("search=a-250", page.url)
        page.fill("#search", "hunter2")
        expect(page.locator("#list")).to_contain_text("Nothing matches “hunter2” in 20,000 requests")
        page.fill("#search", "status:bad")
        expect(page.locator("#list")).to_contain_text("Write status:404 or status:4xx")

    def test_a_job_leads_to_its_deliveries_on_a_phone(self):
        page = self.live("#open=job-7", **PHONE)
        page.locator("#details").get_by_role("button", name="Deliveries").click()
        expect(page.locator("#list button.line")).to_have_text([re.compile("#7 order: A-7")])
        expect(page.locator("#search")).to_have_value("job:7")
        expect(page.locator("#search")).to_be_in_viewport()

    def test_panes_are_resized_and_maximised_and_stay_so(self):
        page = self.live("#tab=requests&open=request-4", **LAPTOP)
        details = page.locator("#details")

        def size():
            expect(details).to_contain_text("GET /api/v1/jobs/7")
            box = details.bounding_box()
            return round(box["width"]), round(box["height"])

        width, height = size()
        self.assertGreater(height, 260)
        handle = page.locator("#rowSeparator").bounding_box()
        page.mouse.move(300, handle["y"] + 4)
        page.mouse.down()
        page.mouse.move(300, handle["y"] - 96)
        page.mouse.up()
        page.press("#columnSeparator", "ArrowLeft")
        resized = size()
        self.assertAlmostEqual(resized[1], height + 100, delta=3)
        self.assertGreater(resized[0], width)
        page.get_by_role("button", name="Maximise the details").click()
        page.reload()
        self.assertEqual(size()[0], 1366)
        self.assertGreater(size()[1], 520)
        page.keyboard.press("m")
        self.assertEqual(size(), resized)
        page.get_by_role("button", name="Maximise the timetable").click()
        expect(page.locator(".job").nth(14)).to_be_in_viewport()
        expect(page.locator(".job .planned").nth(14)).to_have_attribute("d", re.compile("M"))
        page.get_by_role("tab", name="Requests").click()
        page.dblclick("#rowSeparator")
        self.assertEqual(size()[1], height)


class InspectionTests(InBrowser):
    """Each test has a world of its own."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.server = cls.enterClassContext(Server())

    def setUp(self):
        super().setUp()
        self.world = self.server.world(self.id().rsplit(".", 1)[1][:60])
        self.world.freeze("2026-01-01T08:30:00Z")

    def test_an_exhausted_quota_is_shown_and_lifted(self):
        self.world.call("PUT", "settings", {"executionQuota": 10})
        create_jobs(self.world, 3)
        page = self.live("#zone=UTC", **LAPTOP)
        expect(page.locator("#quota")).to_be_hidden()
        page.click("[data-move=P1D]")
        # Jobs stop only after a run that finds the quota at 0, so all three still run at 12:00.
        expect(page.locator("#say")).to_contain_text("Ran 12 runs, the quota stopped 3 jobs")
        # Whoever comes later sees it too.
        page = self.live("#zone=UTC", **PHONE)
        expect(page.locator("#quota")).to_contain_text("stopped 3 jobs of account 123 on Thu 1 Jan 12:00")
        expect(page.locator("#lift")).to_be_in_viewport()
        page.click("#lift")
        expect(page.locator("#quota")).to_be_hidden()
        expect(page.locator("#note")).to_have_text("The quota is lifted: 3 jobs restarted")
        self.assertEqual(self.world.call("POST", "clock/advance", {"by": "PT1H", "dryRun": True})["fired"], 3)

    def test_data_is_listed_as_text_and_without_secrets(self):
        executor = {"name": MARKUP, "type": "webhook_url", "webhookMethod": "POST", "createdBy": "ada"}
        secrets = {"webhookUrl": "http://ada:hunter2@127.0.0.1:1/hook?token=hunter3", "webhookSecret": "hunter4"}
        self.world.call("POST", "/api/v1/executors", {**executor, **secrets}, KEY)
        self.world.job("tea", "0 0 9 * * *")
        page = self.live("#tab=data", **LAPTOP)
        rows = page.locator("#list .line")
        expect(rows).to_contain_text(["Quickstart", "Quickstart sink", MARKUP, "api-key", "1,000 runs left"])
        self.world.call("POST", "/api/v1/projects", {"name": "Shop", "description": "Tea", "createdBy": "ada"}, KEY)
        expect(rows.nth(1)).to_contain_text("Shop")
        page.fill("#search", "onerror")
        expect(rows).to_have_count(1)
        rows.click()
        expect(page.locator("#details")).to_contain_text("127.0.0.1:1/hook")
        expect(page.locator("body")).not_to_contain_text("hunter")
        expect(page.locator("img")).to_have_count(0)

    def test_reset_reads_the_seed_file_again(self):
        seed = Path(self.enterContext(tempfile.TemporaryDirectory())) / "seed.yaml"
        text = "extends: quickstart\njobs:\n- {accountId: 123, projectId: 123, timezone: UTC, data: %s, spec: '%s'}\n"
        seed.write_text(text % ("tea", "0 0 9 * * *"))
        page = self.live("#tab=data", world=self.enterContext(Server(seed_file=seed)), **LAPTOP)
        seed.write_text(text % ("coffee", "never"))
        page.get_by_role("button", name="Reset to the seed").click()
        page.click("#resetNow")
        expect(page.locator("#resetSays")).to_contain_text(re.compile("seed.yaml.*line 3.*Nothing was changed", re.S))
        expect(page.locator(".job b")).to_have_text("tea")
        seed.write_text(text % ("coffee", "0 0 9 * * *"))
        page.click("#resetNow")
        expect(page.locator(".job b")).to_have_text("coffee")

    def test_a_new_job_has_data_an_executor_and_six_fields(self):
        executor = hook(self.world, "billing")
        page = self.live("#zone=UTC", **LAPTOP)
        page.fill("#sentence", "30 9 * * 1-5")
        page.fill("#jobData", '{"order": 7}')
        page.select_option("#jobExecutor", label=f"#{executor} Billing")
        page.get_by_role("button", name="Create job").click()
        expect(page.locator(".job b")).to_have_text("order: 7")
        job = self.world.call("GET", "jobs")["jobs"][0]
        self.assertEqual((job["spec"], job["data"], job["executorId"]), ("0 30 9 * * 1-5", '{"order": 7}', executor))
        self.assertEqual(self.world.call("GET", "differences")["differences"], [])

    def test_the_snippets_of_the_empty_page_run(self):
        page = self.live(**LAPTOP, permissions=["clipboard-read", "clipboard-write"])
        commands = []
        for language, program in {"curl": "sh", "Python": sys.executable}.items():
            page.get_by_role("button", name=language, exact=True).click()
            page.get_by_role("button", name="Copy", exact=True).click()
            expect(page.locator(".snippet .act")).to_have_text("Copied")
            commands.append([program, "-c", page.evaluate("navigator.clipboard.readText()")])
        for command in commands:
            subprocess.run(command, check=True, capture_output=True, env={"PATH": "/usr/bin:/bin"})
        expect(page.locator(".job b")).to_have_text(["Hello", "Hello"])
        expect(page.locator("#alerts")).to_have_text("")

    def test_an_example_is_edited_and_sent(self):
        page = self.live("#tab=api&search=create+jobs", **LAPTOP)
        page.locator("#list").get_by_text("/jobs", exact=True).click()
        expect(page.locator(".schema").first).to_contain_text("retryMax integer, 0 to 15")
        expect(send(page)).to_contain_text(re.compile("202.*No violations or differences"))
        body = page.get_by_label("Body")
        job = json.loads(body.input_value())[0]
        body.fill(json.dumps([{**job, "spec": "0 9 * * *"}]))
        self.world.job("tea", "0 0 9 * * *")
        expect(page.locator(".job")).to_have_count(2)
        # What other clients do leaves the text and the focus alone.
        page.keyboard.press("Control+Enter")
        response = page.locator(".response")
        expect(response).to_contain_text("cron-seconds-first")
        body.fill(json.dumps([{**job, "retryMax": 50}]))
        expect(send(page)).to_contain_text(re.compile("400.*/0/retryMax expected at most 15"))
        page.get_by_label("Headers").fill("Cookie: a=b")
        expect(send(page)).to_have_text("A browser cannot send the header Cookie")
        page.get_by_role("button", name="Restore the example").click()
        expect(body).to_have_value(re.compile('"retryMax": 3'))
        self.world.call("PUT", "faults/status", {"status": 503})
        send(page).get_by_role("button", name="Show in the log").click()
        expect(page.locator("#list .line.open")).to_contain_text("Fault status")

    def test_every_operation_is_shown_and_its_example_is_valid(self):
        document = self.server.call("GET", "/openapi.json")
        operations = [operation["operationId"] for path in document["paths"].values() for operation in path.values()]
        self.world.call("POST", "/api/v1/credentials", {"createdBy": "ada", "scopes": ["read"]}, KEY)
        create_jobs(self.world, 1)
        self.world.call("PUT", "snapshots/start")
        page = self.live("#tab=api", **LAPTOP)
        expect(page.locator("#list .line")).to_have_count(len(operations))
        for operation in operations:
            text = page.evaluate(OPEN_AND_SEND, operation)
            self.assertIn("Show in the log", text, operation)
            self.assertNotRegex(text, r"Violation|Result40[13]|undefined|\[object", operation)
            self.world.call("POST", "snapshots/start/restore")

    def test_axe_finds_nothing_and_nothing_is_too_wide(self):
        self.world.call("PUT", "settings", {"executionQuota": 0})
        for size, scheme in [(LAPTOP, "dark"), (PHONE, "light")]:
            page = self.live(**size, color_scheme=scheme)
            for tab, row in [("New job", None), ("Data", None), ("API", "[data-key=operation-createExecutor]")]:
                page.get_by_role("tab", name=tab).click()
                if row:
                    page.click(row)
                    expect(send(page)).to_contain_text("201")
                expect(page.locator("#list :is(.line, input)").first).to_be_visible()
                found = Axe().run(page).response["violations"]
                self.assertEqual([(rule["id"], rule["nodes"][0]["html"]) for rule in found], [], f"{scheme} {tab}")
                self.assertLessEqual(page.evaluate("document.documentElement.scrollWidth"), size["width"], tab)
