# All that the gate leaves out, and its generated tests with a new seed. A failure prints the command that repeats it.
name: Sweep

on:
  schedule:
    - cron: '23 1 * * *'
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  sweep:
    name: Shard ${{ matrix.shard }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    # Debian and root, as .ci/run expects. The tests of the LAN and the phone make network namespaces.
    container:
      image: node:26-bookworm
      options: --privileged --init --shm-size 2g
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    env:
      QUIRE_SHARD: ${{ matrix.shard }}/${{ strategy.job-total }}
      QUIRE_TEST_DATA: /var/cache/quire-test-data
      QUIRE_REQUIRE_ELECTRON: '1'
    steps:
      # The upgrade tests build earlier releases from the history.
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - name: Let root read the history
        run: git config --system --add safe.directory '*'
      - run: npm ci --ignore-scripts
      - run: npm run test:data
      - run: bash .ci/run sweep
