"""Takes the pictures of the page that the documentation shows; made smaller by pngquant where that is installed.

PYTHONPATH=python python IntegrationTests/page/pictures.py writes docs/web-ui-{light,dark,api}.png
"""

import shutil
import subprocess

from playwright.sync_api import expect

from support import ROOT, Server, browser, furnish

SIZE = {"width": 1400, "height": 840}


def take(chromium, server: Server, name: str, scheme: str, address: str, prepare, height=SIZE["height"]):
    page = chromium.new_page(viewport=SIZE, color_scheme=scheme)
    page.goto(f"{server.url}/#{address}")
    expect(page.locator("#link")).to_have_text("Live")
    prepare(page)
    page.wait_for_timeout(800)
    path = ROOT / f"docs/web-ui-{name}.png"
    page.screenshot(path=path, clip={"x": 0, "y": 0, **SIZE, "height": height})
    page.close()
    if shutil.which("pngquant"):
        subprocess.run(["pngquant", "--force", "--strip", "--speed", "1", "--output", path, "64", path], check=True)
    print(path, path.stat().st_size)


def send_example(page):
    page.get_by_role("button", name="Maximise the journal").click()
    body = page.get_by_label("Body")
    body.fill(body.input_value().replace("0 0 9 * * *", "0 9 * * *"))
    page.get_by_role("button", name="Send", exact=True).click()
    expect(page.locator(".response")).to_contain_text("202")
    page.locator(".line.open").scroll_into_view_if_needed()


if __name__ == "__main__":
    # The pictures show the documented number of retries.
    server = Server(profile="documented")
    server.port = 7070
    with server, browser() as chromium:
        furnish(server)
        violation = next(row["id"] for row in server.call("GET", "requests")["requests"] if row["violations"])
        # The README's first screen has room only for the timetable.
        take(chromium, server, "light", "light", "", lambda page: page.hover("[data-move=P1D]"), height=410)
        take(chromium, server, "dark", "dark", f"tab=requests&open=request-{violation}",
            lambda page: page.locator(".noted").scroll_into_view_if_needed())
        take(chromium, server, "api", "light", "tab=api&open=operation-createJobs", send_example)
