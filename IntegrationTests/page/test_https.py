"""The web UI over HTTPS, in a browser that verifies the certificate."""

import os
import subprocess

import pytest
from playwright.sync_api import Error, expect, sync_playwright

from support import CHROMIUM, Server


def test_a_browser_that_trusts_the_authority_moves_the_clock(tmp_path):
    (database := tmp_path / ".pki/nssdb").mkdir(parents=True)
    with Server(tls=True, now="2026-01-01") as server, Server(tls=True) as other, sync_playwright() as playwright:
        trust = ["-A", "-t", "C,,", "-n", "mock", "-i", server.process.ca_file]
        for step in (["-N", "--empty-password"], trust):
            subprocess.run(["certutil", "-d", f"sql:{database}", *step], check=True)
        job = {"data": "tea", "spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z"}
        server.process.world().call("POST", "jobs", job)
        arguments = ["--no-sandbox", "--disable-gpu", "--no-proxy-server"]
        environment = {**os.environ, "HOME": str(tmp_path)}
        browser = playwright.chromium.launch(executable_path=CHROMIUM, args=arguments, env=environment)
        page = browser.new_page()
        page.goto(server.url)
        page.click("[data-move=next]")
        expect(page.locator("[data-key=delivery-1]")).to_be_visible(timeout=60_000)
        with pytest.raises(Error, match="ERR_CERT_AUTHORITY_INVALID"):
            page.goto(other.url)
