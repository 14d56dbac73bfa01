# Everything here also works on a fresh Debian-like machine that has the Swift toolchain and Python 3.

# `make DEBUG_INFO=dwarf …` builds for a debugger or a profiler. Changing any flag recompiles everything.
DEBUG_INFO    := none
# For every build. (Debug builds keep the index store: SwiftPM finds the tests in it.)
SWIFT_FLAGS    = --explicit-target-dependency-import-check error -debug-info-format $(DEBUG_INFO) $(SYSTEM_FLAGS)
# Debug builds keep the run-time checks of exclusive access.
RELEASE_FLAGS  = -c release -Xswiftc -enforce-exclusivity=unchecked $(STATIC_FLAGS) \
	$(if $(filter none,$(DEBUG_INFO)),-Xlinker -s) $(SWIFT_FLAGS)
CXX_MODULE    := .build/cxx/module.modulemap

ifeq ($(shell uname),Linux)
# Most of BoringSSL's 500 files take longer to read the C++ standard headers than their own code. As a Clang module
# the headers are read once.
CXX_FLAGS     := -Xcxx -fmodules -Xcxx -fno-implicit-module-maps -Xcxx "-fmodule-map-file=$(CURDIR)/$(CXX_MODULE)" \
	-Xcxx "-fmodules-cache-path=$(CURDIR)/.build/cxx/cache" -Xcxx "-include$(CURDIR)/.build/cxx/standard.h"
SYSTEM_FLAGS   = -Xswiftc -use-ld=lld $(CXX_FLAGS)
STATIC_FLAGS  := -Xswiftc -static-executable -Xswiftc -Xfrontend -Xswiftc -function-sections -Xcc -ffunction-sections
else
# macOS provides every library except libyaml, so that one is linked in.
SYSTEM_FLAGS   = -Xlinker -force_load -Xlinker "$$(brew --prefix libyaml)/lib/libyaml.a" -Xlinker -dead_strip_dylibs
endif

PRODUCT       := scheduler0-mock
# The program that test-e2e and test-sdk run.
PROGRAM       := .build/debug/$(PRODUCT)
SOURCES       := Package.swift Sources Tests IntegrationTests

# Swift test targets with sockets and time limits. Each runs in a process of its own, one test at a time.
SOCKET_TESTS  := ContractSuiteTests MockServerTests CommandTests ContractProxyTests Scheduler0ClientTests SocketsTests \
	SampleTests
SOCKET_SUITES := $(SOCKET_TESTS:%=test-%)
# The grammar's tests with thousands of sentences: Fixtures/prompts and generated ones.
PROMPT_TESTS  := ^ScheduleLanguageTests\.(PromptFixture|Fuzz|IntentFuzz)Tests
E2E_SUITES    := test-e2e-1 test-e2e-2 test-e2e-3
# The longest first, so that the cores finish together.
SUITES        := test-python $(E2E_SUITES) test-prompts test-sdk test-unit $(SOCKET_SUITES)
EXTRA_SUITES  := test-sweep test-python-oldest test-e2e-extra test-page test-gateways test-schemathesis test-flask \
	test-disk test-differences test-receivers test-cron test-json-schema test-document
# One suite per core, because more would make tests with time limits fail. A suite's output is printed when it ends.
JOBS          := $(if $(filter output-sync,$(.FEATURES)),$(shell nproc 2>/dev/null || sysctl -n hw.ncpu),1)
RUN_SUITES     = --no-print-directory --keep-going --jobs=$(JOBS) $(if $(filter-out 1,$(JOBS)),--output-sync=target)

BENCHMARKS    := bench-peers bench-run bench-indexes bench-prompts bench-proxy bench-record bench-search bench-firing bench-sweep
LINTERS       := lint-swift lint-ruff lint-mypy lint-js lint-go

.PHONY: help run build debug swift check test test-all test-extra test-wheel test-sockets test-e2e wheel debug-wheel \
	bench soak lint format packages test-packages all-packages notices test-install fuzz bench-tools sweep-score \
	$(SUITES) $(EXTRA_SUITES) $(BENCHMARKS) $(LINTERS)

# Scripts start servers with the package of this checkout.
test-flask test-page test-disk test-schemathesis soak $(BENCHMARKS): export PYTHONPATH := $(CURDIR)/python

.DEFAULT_GOAL := help
help:
	@echo "make run [ARGS=…]   build and run the server"
	@echo "make build          build the optimised program: .build/release/$(PRODUCT)"
	@echo "make wheel          build the Python package with that program: dist/scheduler0_mock-….whl"
	@echo "make check          run the quick tests: no Python, no sockets"
	@echo "make test           run the tests that need only Swift, Python, curl and patch"
	@echo "make test-all       also run those that need nginx, HAProxy, Chromium, Go, Node or more Python tools"
	@echo "make test-wheel     build the release wheel and run the black-box tests on it"
	@echo "make test-install   install with pip and SwiftPM outside the checkout (slow)"
	@echo "make fuzz           run libFuzzer on each parser for a minute"
	@echo "make sweep-score    count the bugs that the sweep finds in IntegrationTests/sweep (slow)"
	@echo "make bench          measure the figures in docs/performance.md"
	@echo "make soak           measure memory, disk use and latency over three minutes"
	@echo "make lint           run swift-format, ruff, mypy, deno lint, gofmt and go vet"
	@echo "make swift ARGS=…   run SwiftPM with this Makefile's flags, as in ARGS='test --filter FiringTests'"
	@echo "make format         format the Swift sources"

run: packages
	swift build $(SWIFT_FLAGS) --product $(PRODUCT)
	.build/debug/$(PRODUCT) serve $(ARGS)

# On Linux, one static executable.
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

swift: packages
	swift $(ARGS) $(SWIFT_FLAGS)

check: debug
	@$(MAKE) --no-print-directory test-unit

# A suite on its own (make test-sdk) uses the last debug build.
test: test-packages debug
	@$(MAKE) $(RUN_SUITES) $(SUITES)

test-all: all-packages test test-extra

test-extra: all-packages debug
	@$(MAKE) $(RUN_SUITES) $(EXTRA_SUITES)

# What users install is optimised and has no checks of exclusive access.
test-wheel: test-packages debug wheel
	@rm -rf .build/wheel && python3 -m zipfile --extract dist/*.whl .build/wheel
	@mv .build/wheel/*.data/scripts/$(PRODUCT) .build/wheel/ && chmod +x .build/wheel/$(PRODUCT)
	@echo "== the release wheel"
	@bash python/tests/run.sh dist/*.whl -k 'test_wheel or test_server'
	@$(MAKE) $(RUN_SUITES) PROGRAM=.build/wheel/$(PRODUCT) $(E2E_SUITES) test-sdk

test-unit:
	@echo "== Swift tests without sockets"
	@bash .ci/swift-test $(SOCKET_TESTS:%=--skip '^%\.') --skip JSONSchemaSuiteTests --skip '$(PROMPT_TESTS)'

test-prompts:
	@echo "== Swift tests of thousands of prompts"
	@bash .ci/swift-test --no-parallel --filter '$(PROMPT_TESTS)'

test-sockets: $(SOCKET_SUITES)

$(SOCKET_SUITES): test-%:
	@echo "== Tests/$*"
	@bash .ci/swift-test --no-parallel --filter '^$*\.' --skip GatewayTests

test-gateways:
	@echo "== Swift tests with nginx and HAProxy"
	@bash .ci/swift-test --no-parallel --filter GatewayTests

test-json-schema:
	@echo "== IntegrationTests/json-schema"
	@suite=$$(sh IntegrationTests/json-schema/fetch.sh) && \
		JSON_SCHEMA_SUITE=$$suite bash .ci/swift-test --filter JSONSchemaSuiteTests

# Black-box tests of the program. Each part has every third file.
test-e2e: $(E2E_SUITES)

$(E2E_SUITES): test-e2e-%:
	@echo "== IntegrationTests/e2e, part $* of $(words $(E2E_SUITES)), with $(PROGRAM)"
	@SCHEDULER0_MOCK_BINARY=$(PROGRAM) bash .ci/pytest -m 'not extra' --durations=5 \
		$$(ls IntegrationTests/e2e/test_*.py | awk 'NR % $(words $(E2E_SUITES)) + 1 == $*')

test-e2e-extra:
	@echo "== IntegrationTests/e2e, marked extra"
	@bash .ci/pytest -m extra --durations=5 IntegrationTests/e2e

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

# The sweep, on applications with real frameworks and beside other pytest plugins.
test-sweep:
	@echo "== IntegrationTests/sweep, with $(PROGRAM)"
	@python=$$(bash .ci/venv sweep IntegrationTests/sweep/requirements.txt) && PYTEST_DISABLE_PLUGIN_AUTOLOAD=1 \
		SCHEDULER0_MOCK_BINARY="$(CURDIR)/$(PROGRAM)" $$python -m pytest -p no:cacheprovider IntegrationTests/sweep

# `deliver_to` with each supported framework, middleware and event loop.
test-receivers:
	@echo "== IntegrationTests/receivers, with $(PROGRAM)"
	@python=$$(bash .ci/venv receivers IntegrationTests/receivers/requirements.txt) && \
		PYTHONPATH="$(CURDIR)/python" SCHEDULER0_MOCK_BINARY="$(CURDIR)/$(PROGRAM)" \
		$$python -m pytest -p no:cacheprovider -p scheduler0_mock.pytest_plugin IntegrationTests/receivers

sweep-score: test-packages debug
	@python=$$(bash .ci/venv sweep IntegrationTests/sweep/requirements.txt) && \
		SCHEDULER0_MOCK_BINARY="$(CURDIR)/$(PROGRAM)" $$python IntegrationTests/sweep/score.py $(ARGS)

# The released SDKs against the program.
test-sdk:
	@echo "== IntegrationTests/sdk, with $(PROGRAM)"
	@SCHEDULER0_MOCK="$(CURDIR)/$(PROGRAM)" bash IntegrationTests/sdk/run.sh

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
test-python: debug-wheel
	@echo "== python/tests"
	@bash python/tests/run.sh .build/dist/*.whl --durations=5

test-python-oldest: debug-wheel
	@echo "== python/tests, with the oldest supported pytest"
	@bash python/tests/run.sh --oldest .build/dist/*.whl

debug-wheel:
	@rm -rf .build/dist
	@bash .ci/link-static .build/static/$(PRODUCT)
	@bash .ci/notices >.build/static/NOTICES
	@export S0MOCK_PREBUILT=.build/static && $(BUILD_WHEEL) --outdir .build/dist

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

lint-go:
	@bash .ci/packages go
	@for module in $$(git ls-files '*go.mod'); do echo "go: $$module"; \
		(cd "$$(dirname $$module)" && ! gofmt -l . | grep . && go vet ./...) || exit 1; done

lint-swift:
	swift format lint --strict --parallel --recursive $(SOURCES)

format:
	swift format format --in-place --parallel --recursive $(SOURCES)

packages: $(CXX_MODULE)
	@bash .ci/packages headers

test-packages:
	@bash .ci/packages headers python curl patch

all-packages:
	@echo "These tests need nginx, HAProxy, Chromium, Go and Node. Missing ones are installed with apt, Python tools in .venv."
	@bash .ci/packages headers python curl patch gateways browser node go go-libraries

$(CXX_MODULE):
	@mkdir -p $(@D)
	@{ echo '#ifdef __cplusplus'; \
		printf '#include <%s>\n' algorithm array atomic iterator limits memory optional string_view type_traits utility; \
		echo '#endif'; } >$(@D)/standard.h
	@echo 'module StandardHeaders [system] { header "standard.h" export * }' >$@
