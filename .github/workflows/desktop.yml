name: Desktop

on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: desktop-${{ github.ref }}
  cancel-in-progress: true

env:
  # A missing runtime fails the tests instead of skipping them.
  QUIRE_REQUIRE_ELECTRON: '1'

jobs:
  linux:
    name: The gate on Linux
    runs-on: ubuntu-latest
    timeout-minutes: 60
    # Debian and root, as .ci/run expects. The tests of the LAN and the phone make network namespaces.
    container:
      image: node:26-bookworm
      options: --privileged --init --shm-size 2g
    env:
      QUIRE_TEST_DATA: /var/cache/quire-test-data
    steps:
      # The upgrade tests build earlier releases from the history.
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - name: Let root read the history
        run: git config --system --add safe.directory '*'
      - run: npm ci --ignore-scripts
      - run: npm run test:data
      - run: bash .ci/run

  macos:
    name: The gate on macOS
    runs-on: macos-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - name: Download Electron
        run: node node_modules/electron/install.js
      - run: npm run test:data
      - run: npm test
      - run: npm run test:gate

  windows:
    name: Tests on Windows
    runs-on: windows-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm test

  desktop:
    name: ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        # Each system builds for its own processor. `app` is the packaged executable.
        include:
          - { os: ubuntu-latest, app: release/linux-unpacked/quire }
          - { os: macos-latest, app: release/mac-arm64/Quire.app/Contents/MacOS/Quire }
          - { os: macos-15-intel, app: release/mac/Quire.app/Contents/MacOS/Quire }
          - { os: windows-latest, app: release/win-unpacked/Quire.exe }
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - name: Download Electron
        run: node node_modules/electron/install.js
      - run: npm run build
      - name: Test the storage and a pair of devices
        if: runner.os != 'Linux'
        run: npx vitest run test/storage/ test/processes/portable-pair.test.ts

      - name: Prepare the display
        if: runner.os == 'Linux'
        run: |
          sudo apt-get update -qq
          sudo apt-get install -y -qq --no-install-recommends imagemagick openbox x11-utils xdotool xvfb
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - name: Test in Electron
        run: npx vitest run test/entry/shell/electron.test.ts

      - name: Build the installers
        run: npm run pack -- --publish never
        env:
          CSC_IDENTITY_AUTO_DISCOVERY: 'false'
      - name: Check the signature
        if: runner.os == 'macOS'
        run: codesign --verify --deep --strict release/mac*/Quire.app
      - name: Start the packaged app
        run: npm run test:window -- shell/packaged
        env:
          QUIRE_PACKAGED_APP: ${{ matrix.app }}
      - uses: actions/upload-artifact@v7
        with:
          name: quire-${{ runner.os }}-${{ runner.arch }}
          if-no-files-found: error
          path: |
            release/*.AppImage
            release/*.deb
            release/*.dmg
            release/*.exe

  sweep:
    name: The sweep
    if: startsWith(github.ref, 'refs/tags/v')
    uses: ./.github/workflows/sweep.yml

  release:
    name: Draft the release
    if: startsWith(github.ref, 'refs/tags/v')
    needs: [linux, macos, windows, desktop, sweep]
    runs-on: ubuntu-latest
    timeout-minutes: 20
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Check that the tag names this version
        run: |
          version=$(node -p 'require("./package.json").version')
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "The tag is $GITHUB_REF_NAME, but package.json says $version." >&2
            exit 1
          fi
      - uses: actions/download-artifact@v8
        with:
          pattern: quire-*
          merge-multiple: true
          path: release
      - run: npm ci
      - run: npm pack --pack-destination release
      - name: Write the checksums
        working-directory: release
        shell: bash
        run: |
          # GitHub renames files with spaces, and the checksums would not find them.
          shopt -s nullglob
          for file in *' '*; do mv -- "$file" "${file// /-}"; done
          files=(*)
          sha256sum -- "${files[@]}" > SHA256SUMS
      - name: Upload the draft
        run: gh release create "$GITHUB_REF_NAME" release/* --draft --verify-tag --title "Quire ${GITHUB_REF_NAME#v}" --notes ''
        env:
          GH_TOKEN: ${{ github.token }}
