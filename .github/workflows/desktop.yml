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

jobs:
  test:
    name: Tests on ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest]
    steps:
      # The upgrade tests build earlier releases from the history.
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v4
        with:
          node-version: 24
          cache: npm
      - run: npm ci
      - name: Download Electron
        run: node node_modules/electron/install.js
      - name: Prepare the desktop tests
        if: runner.os == 'Linux'
        run: |
          sudo apt-get update -qq
          sudo apt-get install -y -qq --no-install-recommends dbus dunst gnome-keyring imagemagick libglib2.0-bin libnotify4 libsecret-tools openbox poppler-utils x11-utils xdotool xvfb
          # Ubuntu forbids the user namespaces that Chromium's sandbox needs.
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: npm test
      - run: npm run test:slow
        if: ${{ !cancelled() }}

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
    env:
      # A missing runtime fails the tests instead of skipping them.
      QUIRE_REQUIRE_ELECTRON: '1'
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
          cache: npm
      - run: npm ci
      - name: Download Electron
        run: node node_modules/electron/install.js
      - run: npm run build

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
      - uses: actions/upload-artifact@v4
        with:
          name: quire-${{ runner.os }}-${{ runner.arch }}
          if-no-files-found: error
          path: |
            release/*.AppImage
            release/*.deb
            release/*.dmg
            release/*.exe
