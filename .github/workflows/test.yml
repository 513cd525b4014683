# Runs `npm test` on three systems with the oldest and the newest Node, and every other suite on Linux.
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
        node: ['20.19', latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - run: npm ci
      - run: npm test

  all:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: '20.19'
          cache: npm
      - uses: ./.github/actions/prepare-linux
      - uses: actions/cache@v4
        with:
          path: ~/.cache/zooscope-tools/passed-tests
          key: passed-tests-${{ github.run_id }}
          restore-keys: passed-tests-
      - run: bash .ci/run
      - name: Run the live capture tests, which are skipped without root
        run: sudo env "PATH=$PATH" "XDG_CACHE_HOME=$HOME/.cache" CI=true npx vitest run test/e2e/traffic-capture
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: test-results
          path: out/test-results
