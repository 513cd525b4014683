# Runs the unit tests on three systems with the oldest and the newest Node, and the full level on Linux, in shards.
name: test

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  quick:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-15, windows-2025]
        node: [26, latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - run: npm ci
      - run: npm test
      # Many of these test how files and processes behave on each system.
      - run: npx vitest run --project isolated test/unit
      - run: npx vitest run --project unit --tags-filter slow test/unit

  all:
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
        with:
          node-version: 26
          cache: npm
      - uses: ./.github/actions/prepare-linux
      - run: scripts/install-prerequisites.sh
      - run: npm run test:all -- ${{ matrix.shard }}/${{ strategy.job-total }}
      - name: Run the live capture tests, which are skipped without root
        if: matrix.shard == 2
        run: sudo env "PATH=$PATH" "XDG_CACHE_HOME=$HOME/.cache" CI=true npx vitest run test/e2e/traffic-capture
      - if: failure()
        uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        with:
          name: test-results-${{ matrix.shard }}
          path: out/test-results
