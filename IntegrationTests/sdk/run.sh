#!/usr/bin/env bash
# Runs the tests of this folder with every released SDK, side by side, each in a virtual environment of its own that is
# made once and kept in .venv/ at the top of the repository. Arguments go to pytest.
# The program under test is SCHEDULER0_MOCK_BINARY, by default the debug build.
set -euo pipefail
folder="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
repository="$(cd "$folder/../.." && pwd)"
versions=(1.0.0 1.2.0)
export SCHEDULER0_MOCK_BINARY="${SCHEDULER0_MOCK_BINARY:-$repository/.build/debug/scheduler0-mock}"
export PYTHONPATH="$repository/python"
# A server would take its API level from the SDK in that environment.
unset VIRTUAL_ENV

for version in "${versions[@]}"; do
    bash "$repository/.ci/venv" "sdk-$version" >/dev/null
done

scratch="$(mktemp -d)"
runs=()
cleanup() {
    # A run that is stopped by a signal still stops its servers.
    # In bash 3.2, an empty array is an unset variable.
    for run in ${runs[@]+"${runs[@]}"}; do kill -TERM "$run" 2>/dev/null || true; done
    wait || true
    rm -rf "$scratch"
}
trap cleanup EXIT
trap 'exit 130' INT TERM

cd "$folder"
for version in "${versions[@]}"; do
    SDK_VERSION=$version "$repository/.venv/sdk-$version/bin/python" -m pytest -p no:cacheprovider "$@" \
        >"$scratch/$version" 2>&1 &
    runs+=($!)
done

failed=()
for index in "${!versions[@]}"; do
    version="${versions[$index]}"
    wait "${runs[$index]}" || failed+=("$version")
    echo "== scheduler0 $version"
    cat "$scratch/$version"
done
runs=()

if [ "${#failed[@]}" -gt 0 ]; then
    echo "SDK tests: FAILED with scheduler0 ${failed[*]}"
    exit 1
fi
echo "SDK tests: passed with scheduler0 ${versions[*]}"
