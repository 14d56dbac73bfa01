# Everything here also works on a fresh Debian-like machine that has the Swift toolchain and Python 3.

# For every build, debug and release alike. (Debug builds keep the index store: SwiftPM finds the tests in it.)
SWIFT_FLAGS   := --explicit-target-dependency-import-check error
# On Linux the release is one static executable; macOS provides the libraries that Swift needs.
LINUX_FLAGS   := -Xswiftc -static-executable -Xswiftc -use-ld=lld -Xswiftc -Xfrontend -Xswiftc -function-sections \
	-Xcc -ffunction-sections
# The tests run in debug builds, which keep the run-time checks of exclusive access.
RELEASE_FLAGS := -c release -Xswiftc -enforce-exclusivity=unchecked \
	$(if $(filter Linux,$(shell uname)),$(LINUX_FLAGS)) -Xlinker -s $(SWIFT_FLAGS)
PRODUCT       := scheduler0-mock
SOURCES       := Package.swift Sources Tests IntegrationTests

SUITES        := test-unit test-sockets test-json-schema test-document test-cron test-flask test-differences test-sdk \
	test-page test-disk test-schemathesis test-python test-e2e
BENCHMARKS    := bench-peers bench-run bench-indexes bench-prompts bench-proxy bench-record bench-firing bench-sweep
LINTERS       := lint-swift lint-ruff lint-mypy lint-js

.PHONY: help run build debug check test wheel bench soak lint format packages test-packages notices test-install fuzz \
	bench-tools $(SUITES) $(BENCHMARKS) $(LINTERS)

# Scripts start servers with the package of this checkout.
test-flask test-page test-disk test-schemathesis soak $(BENCHMARKS): export PYTHONPATH := $(CURDIR)/python

.DEFAULT_GOAL := help
help:
	@echo "make run [ARGS=…]   build and run the server"
	@echo "make build          build the optimised program: .build/release/$(PRODUCT)"
	@echo "make wheel          build the Python package with that program: dist/scheduler0_mock-….whl"
	@echo "make check          run the quick tests: no Python, no sockets"
	@echo "make test           run all test suites (with -k, also those after a failure)"
	@echo "make test-install   install with pip and SwiftPM outside the checkout (slow)"
	@echo "make fuzz           run libFuzzer on each parser for a minute"
	@echo "make bench          measure the figures in docs/performance.md"
	@echo "make soak           measure memory, disk use and latency over three minutes"
	@echo "make lint           run swift-format, ruff, mypy and deno lint"
	@echo "make format         format the Swift sources"

run: packages
	swift build $(SWIFT_FLAGS) --product $(PRODUCT)
	.build/debug/$(PRODUCT) serve $(ARGS)

# Needs nothing on the machine it runs on but the kernel.
build: packages
	swift build $(RELEASE_FLAGS) --product $(PRODUCT)

# The release build with the licences that must be distributed with it.
notices: build
	@bash .ci/notices >.build/release/NOTICES

# The same path as `pip install .`: python/hatch_build.py calls `make notices`.
BUILD_WHEEL := python=$$(bash .ci/venv build .ci/build-requirements.txt) && $$python -m build --wheel

wheel:
	@bash .ci/packages python
	@rm -f dist/*.whl
	@$(BUILD_WHEEL)

# One build serves the Swift tests and those that run the program.
debug: packages
	swift build $(SWIFT_FLAGS) --build-tests

# The tests with sockets and time limits run one after the other and apart from the rest, which keeps all cores busy.
SOCKET_TESTS := CommandTests|ContractProxyTests|ContractSuiteTests|MockServerTests|SampleTests|Scheduler0ClientTests|SocketsTests

check: debug
	@$(MAKE) --no-print-directory test-unit

# A suite on its own (make test-sdk) uses the last debug build.
test: test-packages debug
	@$(MAKE) --no-print-directory --jobs=1 $(SUITES)

test-unit:
	@echo "== Swift tests without sockets"
	swift test --skip-build $(SWIFT_FLAGS) --skip '^($(SOCKET_TESTS))\.' --skip JSONSchemaSuiteTests

test-sockets:
	@echo "== Swift tests with sockets"
	swift test --skip-build $(SWIFT_FLAGS) --filter '^($(SOCKET_TESTS))\.' --no-parallel

test-json-schema:
	@echo "== IntegrationTests/json-schema"
	suite=$$(sh IntegrationTests/json-schema/fetch.sh) && \
		JSON_SCHEMA_SUITE=$$suite swift test --skip-build $(SWIFT_FLAGS) --filter JSONSchemaSuiteTests

# Black-box tests of the debug program.
test-e2e:
	@echo "== IntegrationTests/e2e"
	@bash .ci/pytest IntegrationTests/e2e

# The document, by an independent validator and by our own rules.
test-document:
	@echo "== IntegrationTests/document"
	@python=$$(bash .ci/venv document IntegrationTests/document/requirements.txt) && \
		$$python IntegrationTests/document/validate.py && $$python -m unittest discover -s IntegrationTests/document

# The next runs of cron specs, compared with another implementation.
test-cron:
	@echo "== IntegrationTests/cron"
	@python=$$(bash .ci/venv cron-croniter IntegrationTests/cron/requirements.txt) && \
		$$python IntegrationTests/cron/compare.py --command ".build/debug/$(PRODUCT) cron next"

# The second API, and the runs of its triggers, compared with Flask-APScheduler and APScheduler themselves.
test-flask:
	@echo "== IntegrationTests/flask"
	@python=$$(bash .ci/venv flask-apscheduler IntegrationTests/flask/requirements.txt) && \
		$$python IntegrationTests/flask/triggers.py --command .build/debug/trigger-runs && \
		$$python IntegrationTests/flask/samples.py --command ".build/debug/$(PRODUCT)" && \
		$$python IntegrationTests/flask/cases.py --real 2>/dev/null && \
		$$python IntegrationTests/flask/cases.py --command ".build/debug/$(PRODUCT)"

# What a green run says of the real server, tried with a small service and both SDKs.
test-differences:
	@echo "== IntegrationTests/differences"
	@for release in 1.0.0/1.0 1.2.0/1.2; do version=$${release%/*}; \
		python=$$(bash .ci/venv sdk-$$version IntegrationTests/sdk/requirements-$$version.txt) && \
		$$python IntegrationTests/differences/foretold.py --command ".build/debug/$(PRODUCT)" --api-level $${release#*/} || exit 1; done

# The released SDKs against the program.
test-sdk:
	@echo "== IntegrationTests/sdk"
	@bash IntegrationTests/sdk/run.sh

# The page, in a real browser.
test-page:
	@echo "== IntegrationTests/page"
	@python=$$(bash .ci/venv page IntegrationTests/page/requirements.txt) && $$python -m unittest discover -s IntegrationTests/page

# A disk that is small or full, a file that is locked.
test-disk:
	@echo "== IntegrationTests/disk"
	@python3 -m unittest discover --verbose -s IntegrationTests/disk

# Requests made up from the document.
test-schemathesis:
	@echo "== IntegrationTests/schemathesis"
	@python=$$(bash .ci/venv schemathesis IntegrationTests/schemathesis/requirements.txt) && \
		$$python IntegrationTests/schemathesis/run.py .build/debug/$(PRODUCT)

# The wheel, as its users have it: installed offline, with a program in it that runs anywhere, here the debug build.
test-python:
	@echo "== python/tests"
	@rm -rf .build/dist
	@bash .ci/link-static .build/static/$(PRODUCT)
	@bash .ci/notices >.build/static/NOTICES
	@export S0MOCK_PREBUILT=.build/static && $(BUILD_WHEEL) --outdir .build/dist
	@bash python/tests/run.sh .build/dist/*.whl

# pip from a folder, a git URL and a source distribution; SwiftPM from a git URL. Slow: each compiles from scratch.
test-install:
	@bash .ci/packages headers python
	@bash IntegrationTests/install/run.sh $(ARGS)

fuzz: packages
	@bash IntegrationTests/fuzz/run.sh $(ARGS)

bench:
	@$(MAKE) --no-print-directory --keep-going --jobs=1 $(BENCHMARKS)

$(BENCHMARKS): bench-tools
	@python=$$(bash .ci/venv bench Benchmarks/requirements.txt) && $$python Benchmarks/$(@:bench-%=%).py $(ARGS)

bench-tools: build
	@bash .ci/packages python wrk java
	swift build $(RELEASE_FLAGS) --product bare-server

# Memory, file and latency, at the start as at the end.
soak: build
	python3 Benchmarks/soak.py $(ARGS)

lint: $(LINTERS)

lint-ruff lint-mypy lint-js:
	@bash .ci/packages python
	@bash .ci/lint $(@:lint-%=%)

lint-swift:
	swift format lint --strict --parallel --recursive $(SOURCES)

format:
	swift format format --in-place --parallel --recursive $(SOURCES)

packages:
	@bash .ci/packages headers

test-packages:
	@bash .ci/packages headers python gateways browser node go curl patch
