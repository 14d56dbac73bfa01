"""Follows the clock, and responds to each request with its time. It prints its port; with `fork`, a child serves."""

import os
import sys
import time
from datetime import datetime, timezone
from http.server import BaseHTTPRequestHandler, HTTPServer

import scheduler0_mock


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        began = time.monotonic()
        time.sleep(0.002)
        self.send_response_only(200 if 0 < time.monotonic() - began < 60 else 500)
        self.end_headers()
        self.wfile.write(datetime.now(timezone.utc).isoformat().encode())


scheduler0_mock.follow_clock()
if "fork" in sys.argv and os.fork():
    sys.exit()
with HTTPServer(("127.0.0.1", 0), Handler) as server:
    print(server.server_port, flush=True)
    server.serve_forever()
