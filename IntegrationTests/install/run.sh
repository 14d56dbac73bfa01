#!/usr/bin/env bash
# Installs the last commit as users do and uses it outside the checkout. Each way compiles from scratch.
# Usage: run.sh [folder|git|sdist|swiftpm]…   (by default all)
# S0MOCK_INSTALL_DIR names a new folder to work in, which is kept.
set -euo pipefail
root=$(cd "$(dirname "$0")/../.." && pwd)
if [ -n "${S0MOCK_INSTALL_DIR:-}" ]; then
    mkdir "$S0MOCK_INSTALL_DIR"
    scratch=$(cd "$S0MOCK_INSTALL_DIR" && pwd)
else
    scratch=$(mktemp -d)
    trap 'rm -rf "$scratch"' EXIT
fi
export PIP_DISABLE_PIP_VERSION_CHECK=1
unset PYTHONPATH PYTEST_PLUGINS "${!S0MOCK_@}" "${!SCHEDULER0_@}"

# SwiftPM takes a package's identity from the last part of its URL.
clone=$scratch/scheduler0-mock
git clone --quiet "$root" "$clone"
git -C "$clone" checkout --quiet -B main

run_readme_test() { # REQUIREMENT
    "${PYTHON:-python3}" -m venv venv
    venv/bin/pip install --quiet "$1" scheduler0 pytest
    awk '/^```python$/ { inside = 1; next } inside && /^```$/ { exit } inside' "$clone/README.md" >test_readme.py
    venv/bin/pytest --quiet test_readme.py
    venv/bin/python -m scheduler0_mock exec --min-operations 0 -- venv/bin/scheduler0-mock --version
}

# Two packages take turns in one folder, so that their dependencies are compiled once.
run_swift_packages() {
    local here=$clone/IntegrationTests/install url="s|<repository URL>|file://$clone|"
    local names="Cron CSQLite Secrets Sockets Suggestions UserInput" manifest
    python3 "$here/swift_samples.py" "$clone"/docs/*/swift.md
    manifest=$(sed "$url" Package.swift "$here/consumer/Targets.swift")

    sed -e "$url" -e '/ALIASES/r aliases' "$here/clashes/Package.swift" >Package.swift
    cp -R "$here/clashes/Sources" .
    for name in $names; do
        mkdir "Sources/$name"
        echo "public let name = \"$name\"" >"Sources/$name/Name.swift"
    done
    swift build
    "$(swift build --show-bin-path)/Clashes" | grep -x "$names"

    echo "$manifest" >Package.swift
    cp -R "$here/consumer/Sources" "$here/consumer/Tests" .
    swift build --build-tests
    "$(swift build --show-bin-path)/Consumer" | tee output
    grep -qx "fired 7" output
    swift test --skip-build
}

[ $# -gt 0 ] || set -- folder git sdist swiftpm
for way in "$@"; do
    echo "== install: $way"
    mkdir "$scratch/$way"
    cd "$scratch/$way"
    case "$way" in
        folder) run_readme_test "$clone" ;;
        git) run_readme_test "git+file://$clone" ;;
        sdist)
            python=$(bash "$root/.ci/venv" build)
            "$root/$python" -m build --outdir dist "$clone"
            run_readme_test dist/*.whl
            ;;
        swiftpm) run_swift_packages ;;
        *) echo "unknown way to install: $way; expected folder, git, sdist or swiftpm" >&2 && exit 2 ;;
    esac
done
