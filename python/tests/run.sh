#!/usr/bin/env bash
# Installs a wheel offline and tries it as its users do. Usage: run.sh [--oldest] WHEEL [arguments of pytest]
# With --oldest, the plugin's tests run on the oldest supported pytest, pluggy, pytest-xdist and time-machine.
set -euo pipefail
oldest=
if [ "$1" = --oldest ]; then oldest=-oldest && shift; fi
wheel=$(realpath "$1")
shift
cd "$(dirname "$0")/../.."
export PIP_DISABLE_PIP_VERSION_CHECK=1
unset SCHEDULER0_MOCK_BINARY # The program under test is the wheel's.

python=$(bash .ci/venv "wheel$oldest")
"$python" -m pip install --quiet --no-index --no-deps --force-reinstall "$wheel"
export SDKS=$PWD/.venv/sdks
for version in 1.0.0 1.2.0; do
    [ -e "$SDKS/$version/scheduler0" ] || "$python" -m pip install --quiet --no-deps --target "$SDKS/$version" "scheduler0==$version"
done
export PYTHONPATH=$SDKS/1.2.0
export PYTEST_6=$PWD/.venv/pytest-6
[ -e "$PYTEST_6/pytest" ] || "$python" -m pip install --quiet --no-deps --target "$PYTEST_6" \
    pytest==6.2.5 attrs==26.1.0 py==1.11.0 toml==0.10.2

if [ -n "$oldest" ]; then
    # Only what depends on pytest is repeated: not the client, and not the sweep's verdicts on whole applications.
    PART=plugin "$python" -m pytest -p no:cacheprovider python/tests \
        --ignore=python/tests/test_{editable,layout,server,uv,wheel,world}.py "$@"
    PART=sweep PATH=$PWD/$(dirname "$python"):$PATH "$python" -m pytest -p no:cacheprovider \
        IntegrationTests/e2e/sweep/test_sweep.py -m 'not any_pytest' "$@"
    exit
fi

# Nothing but the wheel, as a newcomer has it.
new=$(mktemp -d)
trap 'rm -rf "$new"' EXIT
"${PYTHON:-python3}" -m venv "$new"
"$new/bin/pip" install --quiet --no-index "$wheel"
"$new/bin/scheduler0-mock" exec --min-operations 0 -- "$new/bin/python" -c '
import scheduler0_mock
with scheduler0_mock.Server() as server:
    print("from a new environment:", server.world("x").freeze("2026-01-01"))'

PART=plugin "$python" -m pytest -p no:cacheprovider python/tests "$@"
