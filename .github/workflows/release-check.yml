# Runs every part of `npm run test:release` in its own job, and combines the results into one report.
name: release-check

on:
  schedule:
    - cron: '17 2 * * 6'
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  list:
    runs-on: ubuntu-24.04
    outputs:
      parts: ${{ steps.list.outputs.parts }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - id: list
        run: node scripts/test-release.mjs --list | jq -Rnr '"parts=\([inputs])"' >> "$GITHUB_OUTPUT"

  part:
    needs: list
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.list.outputs.parts) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # The comparison builds the last release, so it needs the whole history.
          fetch-depth: ${{ matrix.part == 'compare' && '0' || '1' }}
      - uses: actions/setup-node@v5
        with:
          node-version: '20.19'
      - uses: ./.github/actions/prepare-linux
      - run: scripts/install-prerequisites.sh ${{ startsWith(matrix.part, 'products/') && '--products' || '' }}
      - name: Allow the capture tests to run tcpdump without root
        run: sudo setcap cap_net_raw=ep "$(command -v tcpdump)"
      - run: npm run test:release -- "$PART"
        env:
          PART: ${{ matrix.part }}
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v6
        with:
          name: release-part-${{ strategy.job-index }}
          path: out/release
          overwrite: true

  report:
    needs: part
    if: ${{ !cancelled() }}
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v7
        with:
          pattern: release-part-*
          path: out/release
          merge-multiple: true
      - run: node scripts/test-release.mjs --report | tee -a "$GITHUB_STEP_SUMMARY"
