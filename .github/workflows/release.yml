# Push a tag such as v0.1.0: the tests run, and the wheels for Linux (x86-64, ARM) and the image are built, tested and
# attached to a release. The tag must be the version in Sources/MockServer/Version.swift. The macOS wheel is added
# afterwards, so a failure there is reported but does not hold up the release.
#
# To publish them as well, set variables of the repository: PUBLISH_WHEELS=true (with this workflow as trusted publisher on
# the package index), and IMAGE, the image's name with its registry (with the secrets IMAGE_USER and IMAGE_TOKEN).
name: Release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml
    with: { all: true } # make test-all

  linux:
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    container: swift:6.3-bookworm
    steps:
      - uses: actions/checkout@v7
      - run: apt-get -qq update && apt-get -qq install --yes make python3-venv
      - run: make wheel && bash python/tests/run.sh dist/*.whl
      - run: test "v$(.build/release/scheduler0-mock --version)" = "$GITHUB_REF_NAME"
      - uses: actions/upload-artifact@v7
        with: { name: "wheel-${{ matrix.runner }}", path: dist/*.whl }

  macos:
    needs: release
    runs-on: macos-26
    timeout-minutes: 60
    permissions: { contents: write }
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-python@v7
        with: { python-version: "3.13" }
      - run: brew install libyaml
      - run: make wheel && bash python/tests/run.sh dist/*.whl
      - run: gh release upload "$GITHUB_REF_NAME" dist/*.whl
        env: { GH_TOKEN: "${{ github.token }}" }

  image:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - run: docker build --tag scheduler0-mock .
      - run: |
          docker run --detach --name mock --publish 127.0.0.1:7070:7070 scheduler0-mock serve --profile server
          timeout 30 sh -c 'until docker exec mock scheduler0-mock healthcheck; do sleep 1; done'
          curl --fail http://127.0.0.1:7070/api/v1/healthcheck
          docker save scheduler0-mock | gzip >scheduler0-mock-image.tar.gz
      - uses: actions/upload-artifact@v7
        with: { name: image, path: scheduler0-mock-image.tar.gz }

  push-image:
    if: vars.IMAGE
    needs: release
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/download-artifact@v8
        with: { name: image }
      - run: docker load --input scheduler0-mock-image.tar.gz
      - env: { IMAGE: "${{ vars.IMAGE }}", IMAGE_USER: "${{ secrets.IMAGE_USER }}", IMAGE_TOKEN: "${{ secrets.IMAGE_TOKEN }}" }
        run: |
          echo "$IMAGE_TOKEN" | docker login --username "$IMAGE_USER" --password-stdin "${IMAGE%%/*}"
          docker tag scheduler0-mock "$IMAGE:${GITHUB_REF_NAME#v}"
          docker push "$IMAGE:${GITHUB_REF_NAME#v}"

  release:
    needs: [test, linux, image]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions: { contents: write }
    steps:
      - uses: actions/download-artifact@v8
        with: { path: files, merge-multiple: true }
      - run: gh release create "$GITHUB_REF_NAME" files/* --repo "$GITHUB_REPOSITORY" --generate-notes
        env: { GH_TOKEN: "${{ github.token }}" }

  publish:
    if: vars.PUBLISH_WHEELS == 'true'
    needs: release
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions: { id-token: write }
    steps:
      - uses: actions/download-artifact@v8
        with: { path: dist, pattern: wheel-*, merge-multiple: true }
      - uses: pypa/gh-action-pypi-publish@release/v1
