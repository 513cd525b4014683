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
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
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
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          persist-credentials: false
          # The comparison builds the last release, so it needs the whole history.
          fetch-depth: ${{ matrix.part == 'compare' && '0' || '1' }}
      - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
        with:
          node-version: 26
      - uses: ./.github/actions/prepare-linux
      - run: scripts/install-prerequisites.sh ${{ startsWith(matrix.part, 'products/') && '--products' || '' }}
      - name: Allow the capture tests to run tcpdump without root
        run: sudo setcap cap_net_raw=ep "$(command -v tcpdump)"
      - run: npm run test:release -- "$PART"
        env:
          PART: ${{ matrix.part }}
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        with:
          name: release-part-${{ strategy.job-index }}
          path: out/release
          overwrite: true

  report:
    needs: part
    if: ${{ !cancelled() }}
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          persist-credentials: false
      - uses: actions/download-artifact@37930b1c2abaa49bbe596cd826c3c89aef350131 # v7.0.0
        with:
          pattern: release-part-*
          path: out/release
          merge-multiple: true
      - run: node scripts/test-release.mjs --report | tee -a "$GITHUB_STEP_SUMMARY"
