#!/usr/bin/env bash
# Installs the last commit as users do and uses it outside the checkout. Each way compiles from scratch.
# Usage: run.sh [folder|git|sdist|swiftpm]…   (by default all)
set -euo pipefail
root=$(cd "$(dirname "$0")/../.." && pwd)
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
export PIP_DISABLE_PIP_VERSION_CHECK=1
unset PYTHONPATH PYTEST_PLUGINS S0MOCK_WARNINGS_AS_ERRORS "${!SCHEDULER0_@}"

# SwiftPM takes a package's identity from the last part of its URL.
clone=$scratch/scheduler0-mock
git clone --quiet "$root" "$clone"

run_readme_test() { # REQUIREMENT
    "${PYTHON:-python3}" -m venv venv
    venv/bin/pip install --quiet "$1" scheduler0 pytest
    awk '/^```python$/ { inside = 1; next } inside && /^```$/ { exit } inside' "$clone/README.md" >test_readme.py
    venv/bin/pytest --quiet test_readme.py
    venv/bin/python -m scheduler0_mock exec -- venv/bin/scheduler0-mock --version
}

[ $# -gt 0 ] || set -- folder git sdist swiftpm
for way in "$@"; do
    echo "== install: $way"
    cd "$(mktemp -d "$scratch/user.XXXXXX")"
    case "$way" in
        folder) run_readme_test "$clone" ;;
        git) run_readme_test "git+file://$clone" ;;
        sdist)
            python=$(bash "$root/.ci/venv" build)
            "$root/$python" -m build --outdir dist "$clone"
            run_readme_test dist/*.whl
            ;;
        swiftpm)
            consumer=$clone/IntegrationTests/install/consumer
            cp -R "$consumer/Sources" .
            sed "s|@URL@|file://$clone|; s|@REVISION@|$(git -C "$clone" rev-parse HEAD)|" \
                "$consumer/Package.swift" >Package.swift
            mkdir -p Tests/ManualTests
            # The first sample is part of a manifest.
            awk '/^```/ { inside = /swift$/ && ++count > 1; next }
                inside { print >("Tests/ManualTests/Sample" count ".swift") }' "$clone/docs/swift.md"
            swift build --build-tests
            .build/debug/Consumer | tee output
            grep -qx "fired 7" output
            for profile in documented server; do SCHEDULER0_MOCK_PROFILE=$profile swift test --skip-build; done
            ;;
        *) echo "unknown way to install: $way; expected folder, git, sdist or swiftpm" >&2 && exit 2 ;;
    esac
done
