# Everything here also works on a fresh Debian-like machine that has the Swift toolchain and Python 3.

# `make DEBUG_INFO=dwarf …` builds for a debugger or a profiler. Changing any flag recompiles everything.
DEBUG_INFO    := none
# For every build. SwiftPM finds the tests in the index store, which need not hold the system's modules.
# CONTRIBUTING.md lists what needs the native build engine, which is not the default from Swift 6.4 on.
SWIFT_FLAGS    = --build-system native --explicit-target-dependency-import-check error \
	-Xswiftc -index-ignore-system-modules -debug-info-format $(DEBUG_INFO) $(SYSTEM_FLAGS)
# Debug builds keep the run-time checks of exclusive access.
BUILD_RELEASE  = S0MOCK_BUILD=release swift build -c release -Xswiftc -enforce-exclusivity=unchecked $(SECTION_FLAGS) \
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
# The build that a suite tests when it is run on its own.
BUILD         := debug
WHEEL         := $(if $(filter debug,$(BUILD)),.build/)dist/*.whl
SOURCES       := Package.swift Sources Tests IntegrationTests

# Suites start in the order of these lists. The longest come first, so that the cores finish together.
# `make test` runs these on the debug build.
SUITES        := test-swift-1 test-swift-2 test-samples test-sdk-samples test-flask-samples
E2E_SUITES    := test-e2e-1 test-e2e-2
# `make test-ci` also runs these, on the same build.
CI_SUITES     := test-e2e-contract $(E2E_SUITES) test-e2e-extra test-python test-sdk test-differences test-document
# These are slow or need more tools, and their subjects rarely change.
SLOW_SUITES   := test-swift-release test-sweep test-python-oldest test-page test-schemathesis test-generated \
	test-e2e-slow test-python-versions test-cron test-receivers test-json-schema test-flask test-disk
# `make test-all` runs these on the release build, after `make test`.
EXTRA_SUITES  := $(SLOW_SUITES) $(CI_SUITES)
ALL_SUITES    := $(SUITES) $(EXTRA_SUITES) test-swift test-e2e
# The black-box files of `make test`.
SAMPLE_FILES  := IntegrationTests/e2e/releases/test_upgrades.py IntegrationTests/e2e/releases/test_released_recordings.py \
	IntegrationTests/e2e/manual/test_docs.py
E2E_FILES     := $(filter-out $(SAMPLE_FILES),$(sort $(wildcard IntegrationTests/e2e/*/test_*.py)))
# The Python environments that are made during the builds.
ENVIRONMENTS  := $(filter-out bench python-3.9,$(basename $(notdir $(wildcard .ci/requirements/*.txt))))
# One suite per core, because more would make tests with time limits fail.
JOBS          := $(shell nproc 2>/dev/null || sysctl -n hw.ncpu)
RESULTS       := .build/results
RUN_SUITES     = python3 .ci/suites.py --jobs=$(JOBS) --results=$(RESULTS)

# The ways to run tests. Each writes JUnit files to the suite's folder, where .ci/suites.py counts them.
JUNIT          = $(CURDIR)/$(RESULTS)/$@
PYTEST_FLAGS   = -p no:cacheprovider -ra --durations=10 "--junitxml=$(JUNIT)/pytest.xml" $(ARGS)
swift_test     = mkdir -p "$(JUNIT)" && BUILD=$(1) bash .ci/swift-test --xunit-output "$(JUNIT)/swift.xml"
script_test    = bash .ci/script-test "$(JUNIT)/$(1).xml"

LINTERS       := lint-swift lint-ruff lint-mypy lint-js lint-go lint-workflows

.PHONY: help run build debug release swift check test test-ci test-all test-extra test-wheel wheel debug-wheel environments \
	debug-program debug-static logged-debug logged-release logged-environments test-preparation test-and-go-on built \
	bench soak lint format packages test-packages ci-packages all-packages notices test-install fuzz bench-tools sweep-score \
	$(ALL_SUITES) $(LINTERS)
MAKEFLAGS     += --no-print-directory

# Package.swift reads this.
export S0MOCK_BUILD := $(if $(filter none,$(DEBUG_INFO)),debug,debugger)

# Every suite finds the program under test in this variable.
$(ALL_SUITES) built: export SCHEDULER0_MOCK_BINARY := $(CURDIR)/.build/$(BUILD)/$(PRODUCT)
$(filter-out test-document,$(ALL_SUITES)) debug-static: built
built:
	@[ -x "$$SCHEDULER0_MOCK_BINARY" ] || { echo "$$SCHEDULER0_MOCK_BINARY" 'is missing: run `make $(BUILD)`' >&2; exit 2; }

# Tests start Python hundreds of times, and it would compile the same modules each time.
unexport PYTHONDONTWRITEBYTECODE

# A server takes its API level from the SDK in the active virtual environment. Only `make run` should.
ifeq ($(filter run,$(MAKECMDGOALS)),)
unexport VIRTUAL_ENV
endif

# Scripts start servers with the package of this checkout.
test-flask test-page test-disk test-receivers test-generated test-schemathesis soak bench: export PYTHONPATH := $(CURDIR)/python

.DEFAULT_GOAL := help
help:
	@echo "make run [ARGS=…]   build and run the server"
	@echo "make build          build the optimised program: .build/release/$(PRODUCT)"
	@echo "make wheel          build the Python package with that program: dist/scheduler0_mock-….whl"
	@echo "make check          run the Swift tests"
	@echo "make test           run the Swift tests and the samples, on the build of 'make run'"
	@echo "make test-ci        also run the main black-box suites on that build"
	@echo "make test-all       also make the release build, and run all other suites on it (slow)"
	@echo "make test-install   install with pip and SwiftPM outside the checkout (slow)"
	@echo "make fuzz           run libFuzzer on each parser for a minute"
	@echo "make sweep-score    count the bugs that the sweep finds in IntegrationTests/sweep (slow)"
	@echo "make bench          measure the figures in docs/reference/performance.md, in turns with the last release"
	@echo "make soak           check that memory stays flat under a long load"
	@echo "make lint           run swift-format, ruff, mypy, deno lint, gofmt, go vet and actionlint"
	@echo "make swift ARGS=…   run SwiftPM with this Makefile's flags, as in ARGS='test --filter FiringTests'"
	@echo "make format         format the Swift sources"

run: debug-program
	.build/debug/$(PRODUCT) serve $(ARGS)

debug-program: packages
	swift build $(SWIFT_FLAGS) --product $(PRODUCT)

# The debug build as one file, with its licences. `pip install -e .` installs it after `make debug-program`.
debug-static:
	@bash .ci/link-static .build/static/$(PRODUCT)
	@bash .ci/notices >.build/static/NOTICES

# On Linux, one static executable.
build: packages
	$(BUILD_RELEASE) --product $(PRODUCT)

# The release build with the licences that must be distributed with it.
notices: build
	@bash .ci/notices >.build/release/NOTICES

# The same path as `pip install .`: python/hatch_build.py calls `make notices`.
BUILD_WHEEL := python=$$(bash .ci/venv build) && $$python -m build --wheel --no-isolation

wheel:
	@bash .ci/packages python
	@rm -f dist/*.whl
	@$(BUILD_WHEEL)

debug: packages
	swift build $(SWIFT_FLAGS) --build-tests

# The wheel, and the heavy Swift tests, which are linked with the same objects as its program.
release: wheel
	$(BUILD_RELEASE) --product $(PRODUCT)PackageTests

swift: packages
	swift $(ARGS) $(SWIFT_FLAGS)

check: debug
	@$(MAKE) test-swift

test: test-preparation
	@$(RUN_SUITES) --set=BUILD=debug $(SUITES)

test-preparation: test-packages
	$(if $(ARGS),$(warning every suite gets ARGS; to select tests, give it to `make check` or `make test-e2e`))
	@$(MAKE) --jobs=2 logged-debug logged-environments ENVIRONMENTS='e2e sdk-1.0.0 sdk-1.2.0'

test-ci: ci-packages
	@rm -rf $(RESULTS)
	@$(MAKE) --jobs=2 logged-environments test-and-go-on ENVIRONMENTS='e2e sdk-1.0.0 sdk-1.2.0 build tools'
	@$(RUN_SUITES) --set=BUILD=debug --earlier="$(SUITES)" $(CI_SUITES)

# The release build and the Python environments use the time in which the debug build and `make test` leave a core idle.
test-all: all-packages
	@rm -rf $(RESULTS)
	@$(MAKE) --jobs=3 logged-environments test-and-go-on logged-release
	@$(RUN_SUITES) --set=BUILD=release --earlier="$(SUITES)" $(EXTRA_SUITES)

# The last table of `make test-ci` and `make test-all` counts the failures of `make test`.
test-and-go-on: logged-debug
	-@$(MAKE) --assume-old=test-preparation test

test-extra: all-packages logged-release
	@$(RUN_SUITES) --set=BUILD=release $(EXTRA_SUITES)

test-wheel: test-packages logged-release
	@$(RUN_SUITES) --set=BUILD=release test-e2e test-python test-sdk test-samples

# SwiftPM makes one build at a time.
logged-release: logged-debug
logged-debug logged-release logged-environments: logged-%:
	@mkdir -p $(RESULTS); log=$(RESULTS)/$*.log start=$$(date +%s); \
		$(if $(filter debug,$*),bash .ci/swift-version;) \
		echo "make $*: started, with its output in $$log"; \
		$(if $(filter-out debug,$*),nice -n 19) $(MAKE) $* >$$log 2>&1 || { cat $$log; exit 1; }; \
		echo "make $*: finished in $$(($$(date +%s) - start)) s"

# If an environment cannot be made, the suites that need it try again and report the error.
environments:
	@for name in $(ENVIRONMENTS); do bash .ci/venv $$name || true; done

# All Swift tests, on the debug build for its checks of exclusive access. The largest tables are sampled.
test-swift:
	@$(call swift_test,debug) $(ARGS)

# The same tests in two processes, because most of them run one at a time. The first letter of the module decides.
test-swift-1 test-swift-2: test-swift-%:
	@$(call swift_test,debug) $(word $*,--skip --filter) '^[A-L]' $(ARGS)

# The Swift tests that Package.swift keeps in the release build, with their whole tables.
test-swift-release:
	@$(call swift_test,release) $(ARGS)

test-json-schema:
	@JSON_SCHEMA_SUITE=$$(sh IntegrationTests/json-schema/fetch.sh) && export JSON_SCHEMA_SUITE && \
		$(call swift_test,debug) --filter JSONSchemaSuiteTests

# The samples of the README and the guides, and the files of earlier releases.
test-samples:
	@bash .ci/pytest $(PYTEST_FLAGS) -m 'not extra and not slow' $(SAMPLE_FILES)

# The other black-box tests.
test-e2e:
	@bash .ci/pytest $(PYTEST_FLAGS) -m 'not extra' $(E2E_FILES)

# The same tests in parts, without the slow ones. Those of `contract` wait for real jobs, so two share a core.
test-e2e-contract:
	@bash .ci/pytest -n 2 --dist worksteal $(PYTEST_FLAGS) -m 'not extra and not slow' IntegrationTests/e2e/contract

# The other files are dealt to these parts in turn.
$(E2E_SUITES): test-e2e-%:
	@bash .ci/pytest $(PYTEST_FLAGS) -m 'not extra and not slow' \
		$$(printf '%s\n' $(filter-out IntegrationTests/e2e/contract/%,$(E2E_FILES)) | awk 'NR % $(words $(E2E_SUITES)) + 1 == $*')

test-e2e-extra:
	@bash .ci/pytest $(PYTEST_FLAGS) -m 'extra and not slow' IntegrationTests/e2e

test-e2e-slow:
	@bash .ci/pytest $(PYTEST_FLAGS) -m slow IntegrationTests/e2e

# The document, by an independent validator and by our own rules.
test-document:
	@python=$$(bash .ci/venv tools) && \
		$(call script_test,validate) $$python IntegrationTests/document/validate.py && \
		$$python -m pytest $(PYTEST_FLAGS) IntegrationTests/document

# The clients that generators make of the documents.
test-generated:
	@python=$$(bash .ci/venv generated) && \
		$$python -m pytest $(PYTEST_FLAGS) -p scheduler0_mock.pytest_plugin IntegrationTests/generated

# The next runs of cron specs, compared with another implementation.
test-cron:
	@python=$$(bash .ci/venv tools) && \
		$(call script_test,compare) $$python IntegrationTests/cron/compare.py

# The second API, and the runs of its triggers, compared with Flask-APScheduler and APScheduler themselves.
test-flask:
	@python=$$(bash .ci/venv tools) && \
		$(call script_test,triggers) $$python IntegrationTests/flask/triggers.py --command .build/debug/trigger-runs && \
		$(call script_test,real) $$python IntegrationTests/flask/cases.py --real 2>/dev/null && \
		$(call script_test,mock) $$python IntegrationTests/flask/cases.py && \
		$$python -m pytest $(PYTEST_FLAGS) IntegrationTests/flask

# The samples of Flask-APScheduler's documentation.
test-flask-samples:
	@$(call script_test,samples) python3 IntegrationTests/flask/samples.py

# What a green run says of the real server, tried with a small service and both SDKs.
test-differences:
	@for release in 1.0.0/1.0 1.2.0/1.2; do version=$${release%/*}; \
		python=$$(bash .ci/venv sdk-$$version) && \
		$(call script_test,$$version) $$python IntegrationTests/differences/foretold.py \
			--api-level $${release#*/} || exit 1; done

# The sweep, on applications with real frameworks and beside other pytest plugins.
# The applications mostly sleep between their retries, so two of them share this suite's core.
test-sweep:
	@python=$$(bash .ci/venv sweep) && PYTEST_DISABLE_PLUGIN_AUTOLOAD=1 \
		$$python -m pytest -p xdist.plugin -n 2 --dist worksteal $(PYTEST_FLAGS) \
		IntegrationTests/sweep

# What depends on the interpreter, under the oldest and the newest supported Python from conda-forge (needs micromamba).
test-python-versions:
	@for pair in 3.9/python-3.9 3.15/sdk-1.2.0; do version=$${pair%/*}; base=.venv/python-$$version; \
		{ [ -x $$base/bin/python ] || \
			micromamba create --quiet --yes --prefix "$(CURDIR)/$$base" --channel=conda-forge python=$$version; } && \
		python=$$(PYTHON=$$base/bin/python bash .ci/venv sweep-$$version .ci/requirements/$${pair#*/}.txt) && \
		$$python -m pytest $(PYTEST_FLAGS) "--junitxml=$(JUNIT)/$$version.xml" \
			IntegrationTests/sweep/test_interpreter.py || exit 1; done

# `deliver_to` with each supported framework, middleware and event loop.
test-receivers:
	@python=$$(bash .ci/venv receivers) && \
		$$python -m pytest $(PYTEST_FLAGS) -p scheduler0_mock.pytest_plugin IntegrationTests/receivers

sweep-score: test-packages build
	@python=$$(bash .ci/venv sweep) && \
		SCHEDULER0_MOCK_BINARY="$(CURDIR)/.build/release/$(PRODUCT)" $$python IntegrationTests/sweep/score.py $(ARGS)

# The released SDKs against the program. pytest expands the variable, which run.sh sets.
test-sdk-samples: SDK_FILES := test_readme_samples.py
test-sdk test-sdk-samples:
	@bash IntegrationTests/sdk/run.sh $(PYTEST_FLAGS) "--junitxml=$(JUNIT)/\$$SDK_VERSION.xml" $(SDK_FILES)

# The web UI, in a real browser.
test-page:
	@python=$$(bash .ci/venv tools) && \
		$$python -m pytest $(PYTEST_FLAGS) IntegrationTests/page

# A disk that is small or full, a file that is locked.
test-disk:
	@python=$$(bash .ci/venv e2e) && \
		$$python -m pytest $(PYTEST_FLAGS) IntegrationTests/disk

# Requests made up from the document.
test-schemathesis:
	@python=$$(bash .ci/venv tools) && \
		$(call script_test,run) $$python IntegrationTests/schemathesis/run.py

# The wheel as its users have it, installed offline.
test-python test-python-oldest: $(filter debug-wheel,$(BUILD)-wheel)
	@bash python/tests/run.sh $(if $(findstring oldest,$@),--oldest) $(WHEEL) $(PYTEST_FLAGS) \
		"--junitxml=$(JUNIT)/\$$PART.xml"

debug-wheel: debug-static
	@rm -rf .build/dist
	@export S0MOCK_PREBUILT=.build/static && $(BUILD_WHEEL) --outdir .build/dist

# pip from a folder, a git URL and a source distribution; SwiftPM from a git URL. Slow: each compiles from scratch.
test-install:
	@bash .ci/packages headers python
	@bash IntegrationTests/install/run.sh $(ARGS)

fuzz: packages
	@bash IntegrationTests/fuzz/run.sh $(ARGS)

# If SCHEDULER0_MOCK_BINARY names a program, the benchmarks measure that one and nothing is built.
bench: $(if $(SCHEDULER0_MOCK_BINARY),,bench-tools)
	@bash .ci/packages python wrk java node go
	@python=$$(bash .ci/venv bench) && $$python Benchmarks/bench.py $(ARGS)

bench-%:
	@$(MAKE) bench ARGS='$* $(ARGS)'

bench-tools: build
	$(BUILD_RELEASE) --product bare-server
	$(BUILD_RELEASE) --product swift-receiver

soak: $(if $(SCHEDULER0_MOCK_BINARY),,build)
	python3 Benchmarks/soak.py $(ARGS)

lint: $(LINTERS)

lint-ruff lint-mypy lint-js:
	@bash .ci/packages python
	@bash .ci/lint $(@:lint-%=%)

lint-go:
	@bash .ci/packages go
	@for module in $$(git ls-files '*go.mod'); do echo "go: $$module"; \
		(cd "$$(dirname $$module)" && ! gofmt -l . | grep . && go vet ./...) || exit 1; done

# Debian has no actionlint, so it comes from conda-forge.
lint-workflows:
	@tool=.venv/actionlint/bin/actionlint; \
	if [ ! -x $$tool ] && ! command -v micromamba >/dev/null; then echo "actionlint: skipped, it needs micromamba"; exit; fi; \
	[ -x $$tool ] || micromamba create --quiet --yes --prefix "$(CURDIR)/.venv/actionlint" --channel=conda-forge actionlint=1.7.12; \
	$$tool -shellcheck= -pyflakes= .github/workflows/*.yml

lint-swift:
	swift format lint --strict --parallel --recursive $(SOURCES)

format:
	swift format format --in-place --parallel --recursive $(SOURCES)

packages: $(CXX_MODULE)
	@bash .ci/swift-version
	@bash .ci/packages headers

test-packages:
	@bash .ci/packages headers python curl patch

ci-packages:
	@echo "These tests need nginx, HAProxy, Go and Node. Missing ones are installed with apt, Python tools in .venv."
	@bash .ci/packages headers python curl patch gateways node go go-libraries

all-packages: ci-packages
	@bash .ci/packages browser

$(CXX_MODULE):
	@mkdir -p $(@D)
	@{ echo '#ifdef __cplusplus'; \
		printf '#include <%s>\n' algorithm array atomic iterator limits memory optional string_view type_traits utility; \
		echo '#endif'; } >$(@D)/standard.h
	@echo 'module StandardHeaders [system] { header "standard.h" export * }' >$@
