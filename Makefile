# Everything here also works on a fresh Debian-like machine that has the Swift toolchain and Python 3.

# For every build, debug and release alike. (Debug builds keep the index store: SwiftPM finds the tests in it.)
SWIFT_FLAGS   := --explicit-target-dependency-import-check error
# For Linux one file without shared libraries, which runs anywhere; macOS has those that Swift needs. The functions that
# every server runs lie side by side in it, so that the others stay out of memory: see Benchmarks/order.py.
LINUX_FLAGS   := -Xswiftc -static-executable -Xswiftc -use-ld=lld -Xswiftc -Xfrontend -Xswiftc -function-sections \
	-Xcc -ffunction-sections -Xlinker --script=Benchmarks/order.ld \
	-Xlinker --symbol-ordering-file=Benchmarks/order.txt -Xlinker --no-warn-symbol-ordering
STRIP         := -Xlinker -s
RELEASE_FLAGS := -c release $(if $(filter Linux,$(shell uname)),$(LINUX_FLAGS)) $(STRIP) $(SWIFT_FLAGS)
PRODUCT       := scheduler0-mock
SOURCES       := Package.swift Sources Tests

.PHONY: help run build debug check test test-document test-cron test-flask test-differences test-sdk test-page \
	test-disk test-schemathesis test-python wheel bench soak order lint format packages test-packages

help:
	@echo "make run [ARGS=…]   build and run the server"
	@echo "make build          make an optimised binary: .build/release/$(PRODUCT)"
	@echo "make check          run the quick tests: no Python, no sockets"
	@echo "make wheel          make the Python package with that binary in it: dist/scheduler0_mock-….whl"
	@echo "make test           run all tests"
	@echo "make bench          print the figures of docs/figures.md"
	@echo "make soak           use one server for three minutes and print what that costs"
	@echo "make order          find out anew which functions the linker is to put side by side"
	@echo "make lint           look for departures from the format"
	@echo "make format         put the format right"

run: packages
	swift build $(SWIFT_FLAGS) --product $(PRODUCT)
	.build/debug/$(PRODUCT) serve $(ARGS)

# Needs nothing on the machine it runs on but the kernel.
build: packages
	swift build $(RELEASE_FLAGS) --product $(PRODUCT)

wheel: build
	@bash .ci/notices >.build/NOTICES
	@rm -f dist/*.whl
	@python3 python/wheel.py .build/release/$(PRODUCT) --notices .build/NOTICES

# One build serves the Swift tests and those that run the program.
debug: packages
	swift build $(SWIFT_FLAGS) --build-tests

# The tests with sockets and time limits run one after the other and apart from the rest, which keeps all cores busy.
SOCKET_TESTS := CommandTests|ContractProxyTests|ContractSuiteTests|MockServerTests|SampleTests|Scheduler0ClientTests|SocketsTests

check: debug
	swift test --skip-build $(SWIFT_FLAGS) --skip '^($(SOCKET_TESTS))\.'

test: test-packages debug
	swift test --skip-build $(SWIFT_FLAGS) --skip '^($(SOCKET_TESTS))\.'
	swift test --skip-build $(SWIFT_FLAGS) --filter '^($(SOCKET_TESTS))\.' --no-parallel
	@$(MAKE) --no-print-directory test-document test-cron test-flask test-differences test-sdk test-page \
		test-disk test-schemathesis test-python

# The document, by an independent validator and by our own rules.
test-document:
	@echo "== Tests/document"
	@python=$$(bash .ci/venv document Tests/document/requirements.txt) && \
		$$python Tests/document/validate.py && $$python -m unittest discover -s Tests/document

# The next runs of cron specs, compared with another implementation.
test-cron:
	@echo "== Tests/cron-croniter"
	@python=$$(bash .ci/venv cron-croniter Tests/cron-croniter/requirements.txt) && \
		$$python Tests/cron-croniter/compare.py --command ".build/debug/$(PRODUCT) cron next"

# The second API, and the runs of its triggers, compared with Flask-APScheduler and APScheduler themselves.
test-flask:
	@echo "== Tests/flask-apscheduler"
	@python=$$(bash .ci/venv flask-apscheduler Tests/flask-apscheduler/requirements.txt) && \
		$$python Tests/flask-apscheduler/triggers.py --command .build/debug/trigger-runs && \
		$$python Tests/flask-apscheduler/samples.py --command ".build/debug/$(PRODUCT)" && \
		$$python Tests/flask-apscheduler/cases.py --real 2>/dev/null && \
		$$python Tests/flask-apscheduler/cases.py --command ".build/debug/$(PRODUCT)" --allowed 0.02

# What a green run says of the real server, tried with a small service and both SDKs.
test-differences:
	@echo "== Tests/reminders"
	@for release in 1.0.0/1.0 1.2.0/1.2; do version=$${release%/*}; \
		python=$$(bash .ci/venv sdk-$$version Tests/sdk/requirements-$$version.txt) && \
		$$python Tests/reminders/foretold.py --command ".build/debug/$(PRODUCT)" --api-level $${release#*/} || exit 1; done

# The released SDKs against the program.
test-sdk:
	@if [ -e Tests/sdk/run.sh ]; then echo "== Tests/sdk" && bash Tests/sdk/run.sh; fi

# The page, in a real browser.
test-page:
	@echo "== Tests/page"
	@python=$$(bash .ci/venv page Tests/page/requirements.txt) && $$python -m unittest discover -s Tests/page

# A disk that is small or full, a file that is locked.
test-disk:
	@echo "== Tests/disk"
	@python3 -m unittest discover -s Tests/disk

# Requests made up from the document.
test-schemathesis:
	@if [ -e Tests/schemathesis/run.sh ]; then echo "== Tests/schemathesis" && bash Tests/schemathesis/run.sh; fi

# The wheel, as its users have it: installed offline, with a program in it that runs anywhere, here the debug build.
test-python:
	@echo "== python/tests"
	@rm -rf .build/dist
	@bash .ci/link-static .build/static/$(PRODUCT)
	@bash .ci/notices >.build/NOTICES
	@python3 python/wheel.py .build/static/$(PRODUCT) --notices .build/NOTICES --into .build/dist
	@bash python/tests/run.sh .build/dist/*.whl

bench: build
	@bash .ci/packages wrk
	swift build $(RELEASE_FLAGS) --product bare-server
	python3 Benchmarks/run.py; requests=$$?; python3 Benchmarks/prompts.py; prompts=$$?; \
		python3 Benchmarks/proxy.py; proxy=$$?; \
		python3 Benchmarks/record.py; record=$$?; \
		python3 Benchmarks/firing.py && exit $$((requests + prompts + proxy + record))

# Memory, file and latency, at the start as at the end.
soak: build
	python3 Benchmarks/soak.py

# The trace needs the names of the functions; valgrind cannot read what else Swift leaves for a debugger.
order:
	@bash .ci/packages valgrind
	@$(MAKE) --no-print-directory build STRIP="-Xlinker --strip-debug"
	python3 Benchmarks/order.py
	@$(MAKE) --no-print-directory build

lint:
	swift format lint --strict --parallel --recursive $(SOURCES)

format:
	swift format format --in-place --parallel --recursive $(SOURCES)

packages:
	@bash .ci/packages headers

test-packages:
	@bash .ci/packages headers python gateways browser
