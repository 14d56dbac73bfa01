name: CI
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      all:
        description: Run `make test-all` instead of `make test-ci`.
        type: boolean
permissions:
  contents: read
concurrency:
  group: ci-${{ github.ref }}-${{ inputs.all }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ inputs.all && 180 || 90 }}
    container:
      image: swift:6.3-bookworm
      # Tests check that processes have ended, so orphans must be reaped.
      options: --init
    steps:
      - uses: actions/checkout@v7
      - run: apt-get -qq update && apt-get -qq install --yes make python3-venv zstd
      - uses: actions/setup-node@v7
        with: { node-version: "20" }
      # For the versions of Python, Go and Node that Debian lacks.
      - uses: mamba-org/setup-micromamba@v3
        with: { micromamba-binary-path: /usr/local/bin/micromamba, init-shell: none, generate-run-shell: false }
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: Resolve the dependencies
        id: versions
        run: |
          S0MOCK_BUILD=debug swift package --scratch-path "$RUNNER_TEMP/resolve" resolve
          echo "key=$({ swift --version 2>&1; cat Package.resolved Makefile; } | sha256sum | cut -c-32)" >>"$GITHUB_OUTPUT"
      # The dependencies' sources and objects. Our own modules are compiled again, because a checkout is newer.
      - uses: actions/cache@v6
        with:
          path: .build
          key: build-${{ runner.arch }}-${{ inputs.all }}-${{ steps.versions.outputs.key }}
      - run: bash .ci/run ${{ inputs.all && 'all' || '' }}

  swift-6-4:
    # This job has never run, so a release neither waits for it nor fails with it. Delete both settings once it passes.
    if: ${{ !inputs.all }}
    continue-on-error: true
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      image: swift:6.4-bookworm
      options: --init
    steps:
      - uses: actions/checkout@v7
      - run: apt-get -qq update && apt-get -qq install --yes make python3-venv
      - run: git config --global --add safe.directory '*'
      - run: make test
      - name: Install the package and run the README's first test
        if: ${{ !cancelled() }}
        run: make test-install ARGS=folder

  macos:
    # This job has never run, so a release neither waits for it nor fails with it. Delete both settings once it passes.
    if: ${{ !inputs.all }}
    continue-on-error: true
    runs-on: macos-26
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-python@v7
        with: { python-version: "3.11" }
      - run: brew install libyaml && swift --version
      - run: make test
      - name: Install the package and run the program
        if: ${{ !cancelled() }}
        run: |
          python3 -m venv "$RUNNER_TEMP/venv"
          source "$RUNNER_TEMP/venv/bin/activate"
          pip install --verbose . scheduler0 pytest
          cd "$RUNNER_TEMP"
          scheduler0-mock exec -- scheduler0-mock contract
