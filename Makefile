# Everything here also works on a fresh Debian-like machine that has the Swift toolchain and Python 3.

# `make DEBUG_INFO=dwarf …` builds for a debugger or a profiler. Changing any flag recompiles everything.
DEBUG_INFO    := none
# For every build. (Debug builds keep the index store: SwiftPM finds the tests in it.)
SWIFT_FLAGS    = --explicit-target-dependency-import-check error -debug-info-format $(DEBUG_INFO) $(SYSTEM_FLAGS)
# Debug builds keep the run-time checks of exclusive access. Package.swift reads the variable.
BUILD_RELEASE  = S0MOCK_RELEASE=1 swift build -c release -Xswiftc -enforce-exclusivity=unchecked $(SECTION_FLAGS) \
	$(if $(filter none,$(DEBUG_INFO)),-Xlinker -s) $(SWIFT_FLAGS)
CXX_MODULE    := .build/cxx/module.modulemap

ifeq ($(shell uname),Linux)
# Most of BoringSSL's 500 files take longer to read the C++ standard headers than their own code. As a Clang module
# the headers are read once.
CXX_FLAGS     := -Xcxx -fmodules -Xcxx -fno-implicit-module-maps -Xcxx "-fmodule-map-file=$(CURDIR)/$(CXX_MODULE)" \
	-Xcxx "-fmodules-cache-path=$(CURDIR)/.build/cxx/cache" -Xcxx "-include$(CURDIR)/.build/cxx/standard.h"
SYSTEM_FLAGS   = -Xswiftc -use-ld=lld $(CXX_FLAGS)
SECTION_FLAGS := -Xswiftc -Xfrontend -Xswiftc -function-sections -Xcc -ffunction-sections
else
# macOS provides every library except libyaml, so that one is linked in.
SYSTEM_FLAGS   = -Xlinker -force_load -Xlinker "$$(brew --prefix libyaml)/lib/libyaml.a" -Xlinker -dead_strip_dylibs
endif

PRODUCT       := scheduler0-mock
# The build that a suite tests when it is run on its own. `make test` uses the release build, which is much faster.
BUILD         := debug
PROGRAM       := $(CURDIR)/.build/$(BUILD)/$(PRODUCT)
WHEEL         := $(if $(filter debug,$(BUILD)),.build/)dist/*.whl
SOURCES       := Package.swift Sources Tests IntegrationTests

# Swift test targets with sockets and time limits. Each runs in a process of its own, one test at a time.
SOCKET_TESTS  := MockServerTests CommandTests ContractProxyTests Scheduler0ClientTests SocketsTests SampleTests
SOCKET_SUITES := $(SOCKET_TESTS:%=test-%)
E2E_SUITES    := test-e2e-1 test-e2e-2 test-e2e-3
# Suites start in this order. The longest come first, so that the cores finish together.
SUITES        := test-python $(E2E_SUITES) test-unit test-ContractSuiteTests test-prompts test-sdk $(SOCKET_SUITES)
EXTRA_SUITES  := test-sweep test-e2e-extra test-python-oldest test-page test-schemathesis test-gateways test-flask \
	test-disk test-differences test-receivers test-python-versions test-cron test-json-schema test-document
# One suite per core, because more would make tests with time limits fail.
JOBS          := $(shell nproc 2>/dev/null || sysctl -n hw.ncpu)
RESULTS       := .build/results
RUN_SUITES     = python3 .ci/suites.py --jobs=$(JOBS) --results=$(RESULTS) --set=BUILD=release

# The ways to run tests. Each writes JUnit files to the suite's folder, where .ci/suites.py counts them.
JUNIT          = $(CURDIR)/$(RESULTS)/$@
PYTEST_FLAGS   = -p no:cacheprovider -ra --durations=10 "--junitxml=$(JUNIT)/pytest.xml" $(ARGS)
swift_test     = mkdir -p "$(JUNIT)" && BUILD=$(1) bash .ci/swift-test --xunit-output "$(JUNIT)/swift.xml"
script_test    = bash .ci/script-test "$(JUNIT)/$(1).xml"

BENCHMARKS    := bench-peers bench-run bench-indexes bench-prompts bench-proxy bench-record bench-search bench-firing bench-sweep
LINTERS       := lint-swift lint-ruff lint-mypy lint-js lint-go

.PHONY: help run build debug release swift check test test-all test-extra test-wheel test-builds test-sockets test-e2e wheel debug-wheel \
	bench soak lint format packages test-packages all-packages notices test-install fuzz bench-tools sweep-score \
	$(SUITES) $(EXTRA_SUITES) $(BENCHMARKS) $(LINTERS)

# Tests start Python hundreds of times, and it would compile the same modules each time.
unexport PYTHONDONTWRITEBYTECODE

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
	$(BUILD_RELEASE) --product $(PRODUCT)

# The release build with the licences that must be distributed with it.
notices: build
	@bash .ci/notices >.build/release/NOTICES

# The same path as `pip install .`: python/hatch_build.py calls `make notices`.
BUILD_WHEEL := python=$$(bash .ci/venv build .ci/build-requirements.txt) && $$python -m build --wheel

wheel:
	@bash .ci/packages python
	@rm -f dist/*.whl
	@$(BUILD_WHEEL)

debug: packages
	swift build $(SWIFT_FLAGS) --build-tests

# The wheel, and what is linked with the same objects as its program: the heavy Swift tests and the benchmarks' server.
release: wheel
	$(BUILD_RELEASE) --product $(PRODUCT)PackageTests
	$(BUILD_RELEASE) --product bare-server

swift: packages
	swift $(ARGS) $(SWIFT_FLAGS)

check: debug
	@$(MAKE) --no-print-directory test-unit

test: test-packages test-builds
	@$(RUN_SUITES) $(SUITES)

test-all: all-packages test-builds
	@$(RUN_SUITES) $(EXTRA_SUITES) $(SUITES)

test-extra: all-packages test-builds
	@$(RUN_SUITES) $(EXTRA_SUITES)

# The part of `make test` that tries the wheel.
test-wheel: test-packages test-builds
	@$(RUN_SUITES) test-python $(E2E_SUITES) test-sdk

test-builds:
	@mkdir -p $(RESULTS)
	@for build in debug release; do log=$(RESULTS)/$$build.log start=$$(date +%s); \
		echo "$$build build: started, with its output in $$log"; \
		$(MAKE) $$build >$$log 2>&1 || { cat $$log; exit 1; }; \
		echo "$$build build: finished in $$(($$(date +%s) - start)) s"; done

# The server's own Swift tests always use the debug build, for its checks of exclusive access.
test-unit:
	@$(call swift_test,debug) $(patsubst %,--skip '^%\.',$(SOCKET_TESTS) ContractSuiteTests PromptTests) \
		--skip JSONSchemaSuiteTests

test-sockets: test-ContractSuiteTests $(SOCKET_SUITES)

$(SOCKET_SUITES): test-%:
	@$(call swift_test,debug) --no-parallel --filter '^$*\.'

test-json-schema:
	@JSON_SCHEMA_SUITE=$$(sh IntegrationTests/json-schema/fetch.sh) && export JSON_SCHEMA_SUITE && \
		$(call swift_test,debug) --filter JSONSchemaSuiteTests

# The grammar's tests with thousands of sentences: Fixtures/prompts and generated ones.
test-prompts:
	@$(call swift_test,$(BUILD)) --no-parallel --filter '^PromptTests\.'

test-ContractSuiteTests:
	@$(call swift_test,$(BUILD)) --no-parallel --filter '^ContractSuiteTests\.' --skip GatewayTests

test-gateways:
	@$(call swift_test,$(BUILD)) --no-parallel --filter GatewayTests

# Black-box tests of the program. Each part has every third file.
test-e2e: $(E2E_SUITES)

$(E2E_SUITES): test-e2e-%:
	@SCHEDULER0_MOCK_BINARY="$(PROGRAM)" bash .ci/pytest $(PYTEST_FLAGS) -m 'not extra' \
		$$(ls IntegrationTests/e2e/*/test_*.py | awk 'NR % $(words $(E2E_SUITES)) + 1 == $*')

test-e2e-extra:
	@SCHEDULER0_MOCK_BINARY="$(PROGRAM)" bash .ci/pytest $(PYTEST_FLAGS) -m extra IntegrationTests/e2e

# The document, by an independent validator and by our own rules.
test-document:
	@python=$$(bash .ci/venv document IntegrationTests/document/requirements.txt) && \
		$(call script_test,validate) $$python IntegrationTests/document/validate.py && \
		$$python -m pytest $(PYTEST_FLAGS) IntegrationTests/document

# The next runs of cron specs, compared with another implementation.
test-cron:
	@python=$$(bash .ci/venv cron-croniter IntegrationTests/cron/requirements.txt) && \
		$(call script_test,compare) $$python IntegrationTests/cron/compare.py --command "'$(PROGRAM)' cron next"

# The second API, and the runs of its triggers, compared with Flask-APScheduler and APScheduler themselves.
test-flask:
	@python=$$(bash .ci/venv flask-apscheduler IntegrationTests/flask/requirements.txt) && \
		$(call script_test,triggers) $$python IntegrationTests/flask/triggers.py --command .build/debug/trigger-runs && \
		$(call script_test,samples) $$python IntegrationTests/flask/samples.py --command "$(PROGRAM)" && \
		$(call script_test,real) $$python IntegrationTests/flask/cases.py --real 2>/dev/null && \
		$(call script_test,mock) $$python IntegrationTests/flask/cases.py --command "$(PROGRAM)"

# What a green run says of the real server, tried with a small service and both SDKs.
test-differences:
	@for release in 1.0.0/1.0 1.2.0/1.2; do version=$${release%/*}; \
		python=$$(bash .ci/venv sdk-$$version IntegrationTests/sdk/requirements-$$version.txt) && \
		$(call script_test,$$version) $$python IntegrationTests/differences/foretold.py \
			--command "$(PROGRAM)" --api-level $${release#*/} || exit 1; done

# The sweep, on applications with real frameworks and beside other pytest plugins.
# The applications mostly sleep between their retries, so two of them share this suite's core.
test-sweep:
	@python=$$(bash .ci/venv sweep IntegrationTests/sweep/requirements.txt) && PYTEST_DISABLE_PLUGIN_AUTOLOAD=1 \
		SCHEDULER0_MOCK_BINARY="$(PROGRAM)" $$python -m pytest -p xdist.plugin -n 2 --dist worksteal $(PYTEST_FLAGS) \
		IntegrationTests/sweep

# What depends on the interpreter, under the oldest and the newest supported Python from conda-forge (needs micromamba).
test-python-versions:
	@for version in 3.9 3.15; do base=.venv/python-$$version; \
		{ [ -x $$base/bin/python ] || \
			micromamba create --quiet --yes --prefix "$(CURDIR)/$$base" --channel=conda-forge python=$$version; } && \
		python=$$(PYTHON=$$base/bin/python bash .ci/venv sweep-$$version IntegrationTests/sweep/requirements-versions.txt) && \
		SCHEDULER0_MOCK_BINARY="$(PROGRAM)" $$python -m pytest $(PYTEST_FLAGS) "--junitxml=$(JUNIT)/$$version.xml" \
			IntegrationTests/sweep/test_interpreter.py || exit 1; done

# `deliver_to` with each supported framework, middleware and event loop.
test-receivers:
	@python=$$(bash .ci/venv receivers IntegrationTests/receivers/requirements.txt) && \
		PYTHONPATH="$(CURDIR)/python" SCHEDULER0_MOCK_BINARY="$(PROGRAM)" \
		$$python -m pytest $(PYTEST_FLAGS) -p scheduler0_mock.pytest_plugin IntegrationTests/receivers

sweep-score: test-packages build
	@python=$$(bash .ci/venv sweep IntegrationTests/sweep/requirements.txt) && \
		SCHEDULER0_MOCK_BINARY="$(CURDIR)/.build/release/$(PRODUCT)" $$python IntegrationTests/sweep/score.py $(ARGS)

# The released SDKs against the program. pytest expands the variable, which run.sh sets.
test-sdk:
	@SCHEDULER0_MOCK="$(PROGRAM)" bash IntegrationTests/sdk/run.sh $(PYTEST_FLAGS) "--junitxml=$(JUNIT)/\$$SDK_VERSION.xml"

# The web UI, in a real browser.
test-page:
	@python=$$(bash .ci/venv page IntegrationTests/page/requirements.txt) && \
		SCHEDULER0_MOCK="$(PROGRAM)" $$python -m pytest $(PYTEST_FLAGS) IntegrationTests/page

# A disk that is small or full, a file that is locked.
test-disk:
	@python=$$(bash .ci/venv e2e IntegrationTests/e2e/requirements.txt) && \
		PROGRAM="$(PROGRAM)" $$python -m pytest $(PYTEST_FLAGS) IntegrationTests/disk

# Requests made up from the document.
test-schemathesis:
	@python=$$(bash .ci/venv schemathesis IntegrationTests/schemathesis/requirements.txt) && \
		$(call script_test,run) $$python IntegrationTests/schemathesis/run.py "$(PROGRAM)"

# The wheel as its users have it, installed offline.
test-python test-python-oldest: $(filter debug-wheel,$(BUILD)-wheel)
	@bash python/tests/run.sh $(if $(findstring oldest,$@),--oldest) $(WHEEL) $(PYTEST_FLAGS) \
		"--junitxml=$(JUNIT)/\$$PART.xml"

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
	$(BUILD_RELEASE) --product bare-server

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
