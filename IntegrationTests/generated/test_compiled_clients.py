"""The generated Go and TypeScript clients compile, and the Go client of Scheduler0 calls each resource."""

import os
import shutil
import subprocess

from documents import DOCUMENTS, ROOT

#: The code for `oneOf` imports this package. Debian's copy needs no network.
VALIDATOR = "/usr/share/gocode/src/gopkg.in/validator.v2"
GO_MOD = f"""module generated

go 1.19

require gopkg.in/validator.v2 v2.0.1
require scheduler0mock v0.0.0
replace gopkg.in/validator.v2 => ./validator
replace scheduler0mock => "{ROOT / "go"}"
"""


def test_the_go_clients_compile_and_call_each_resource(openapi_generator, succeed, tmp_path):
    for name in DOCUMENTS:
        shutil.copytree(openapi_generator / f"{name}-go", tmp_path / name, ignore=shutil.ignore_patterns("go.*"))
    shutil.copytree(VALIDATOR, tmp_path / "validator")
    (tmp_path / "validator/go.mod").write_text("module gopkg.in/validator.v2\n")
    (tmp_path / "go.mod").write_text(GO_MOD)
    shutil.copy(ROOT / "IntegrationTests/generated/resources_test.go", tmp_path)
    # Optimising 100,000 lines would take most of this suite's time.
    succeed(tmp_path, "go", "test", "-gcflags=-N -l", "-vet=off", "./...", env={**os.environ, "GOPROXY": "off"})


def test_the_typescript_clients_compile(openapi_generator, succeed):
    tools = subprocess.check_output(["bash", ROOT / "node/test/debian-tools"], text=True).strip()
    options = ["--strict", "--noEmit", "--skipLibCheck", "--target", "es2020", "--moduleResolution", "node"]
    # Debian's TypeScript is older than 4.9, which learnt that `"id" in value` makes `value["id"]` valid.
    options += ["--noImplicitAny", "false"]
    clients = [f"{name}-typescript-fetch/index.ts" for name in DOCUMENTS]
    succeed(openapi_generator, "node", f"{tools}/usr/bin/tsc", *options, *clients)
