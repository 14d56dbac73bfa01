"""The HTML report in a browser."""

import subprocess
import unittest

from support import PROGRAM, browser


class Report(unittest.TestCase):
    def test_the_coverage_table_fits_a_laptop_screen(self):
        command = [PROGRAM, "exec", "--min-operations=0", "--report=html=-", "--", "true"]
        report = subprocess.check_output(command, text=True, timeout=60)
        with browser() as chromium:
            page = chromium.new_page()
            page.set_content(report)
            for width in (1024, 1200, 1440):
                page.set_viewport_size({"width": width, "height": 800})
                hidden = page.locator(".wide").evaluate("box => box.scrollWidth - box.clientWidth")
                self.assertEqual(hidden, 0, width)
