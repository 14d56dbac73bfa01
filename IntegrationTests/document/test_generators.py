"""What generators of clients make of the document: nothing in it may be beyond them."""

import json
import pathlib
import subprocess
import sys
import tempfile
import unittest

import layout
import walk


class APythonClient(unittest.TestCase):
    def test_has_a_call_for_each_operation(self):
        with tempfile.TemporaryDirectory() as folder:
            client, settings = pathlib.Path(folder, "client"), pathlib.Path(folder, "settings.yaml")
            settings.write_text("post_hooks: []\n", encoding="utf-8")
            command = [sys.executable, "-m", "openapi_python_client", "generate", "--fail-on-warning"]
            command += ["--path", layout.DOCUMENT, "--meta", "none", "--output-path", client, "--config", settings]
            done = subprocess.run(command, capture_output=True, text=True, timeout=300)
            self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
            calls = {file.stem.replace("_", "") for file in client.glob("api/*/*.py")} - {"init"}
            document = json.loads(layout.DOCUMENT.read_text(encoding="utf-8"))
            names = {operation["operationId"].lower() for *_, operation in walk.operations(document)}
            self.assertEqual(calls, names)


if __name__ == "__main__":
    unittest.main()
