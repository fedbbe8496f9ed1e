# Far more new seeds than the sweep has time for. A failed run prints its seed.
name: Long runs

on:
  schedule:
    - cron: '23 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  seeds:
    name: ${{ matrix.command }}
    runs-on: ubuntu-latest
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        command:
          - npm run sim -- --minutes 30
          - npm run sim -- joining --seeds 500
          - npm run sim -- returning --seeds 500
          - npm run sim -- copied --seeds 500
          - npm run sim -- traveling --seeds 500
          - npm run sim -- guests --seeds 500
          - npm run sim -- editing --runs 500
          - npm run sim -- carrying --runs 500
          - npm run sim -- full-disks --runs 500
          - npm run sim -- alone --runs 500
          - npm run sim -- renames --runs 500
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: ${{ matrix.command }}
