# Publishes a release when a version tag is pushed: it runs every test, builds and tests the packages for three systems,
# and then uploads all of them or none. This workflow has never run on GitHub; actionlint checks it.
name: release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

# PowerShell, the default on Windows, would split arguments such as -c.publish.provider=github at the first dot.
defaults:
  run:
    shell: bash

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 22
      - name: Check that the tag matches the version
        run: test "$GITHUB_REF_NAME" = "v$(node -p 'require("./package.json").version')"
      # scripts/install-prerequisites.sh installs Node for Windows, kubectl and actionlint with micromamba.
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - name: Allow the user namespaces that Chromium's sandbox needs
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: bash .ci/run
      - run: npm pack
      - uses: actions/upload-artifact@v4
        with:
          name: npm
          path: zooscope-*.tgz
          if-no-files-found: error

  package:
    needs: test
    strategy:
      matrix:
        os: [ubuntu-24.04, macos-15, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 22
      - if: runner.os != 'Linux'
        run: npm ci
      - if: runner.os == 'Linux'
        run: |
          scripts/install-prerequisites.sh
          sudo apt-get install -y rpm
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      # The publish settings go into the packages, and tell the app where to check for updates.
      - name: Package
        run: npm run package -- --publish never -c.publish.provider=github "-c.publish.owner=$GITHUB_REPOSITORY_OWNER" "-c.publish.repo=${GITHUB_REPOSITORY#*/}"
        env:
          # Without these secrets, the packages are not signed, and the log says so. See docs/install.md.
          CSC_LINK: ${{ runner.os == 'macOS' && secrets.MAC_CERTIFICATE || '' }}
          CSC_KEY_PASSWORD: ${{ runner.os == 'macOS' && secrets.MAC_CERTIFICATE_PASSWORD || '' }}
          APPLE_ID: ${{ runner.os == 'macOS' && secrets.APPLE_ID || '' }}
          APPLE_APP_SPECIFIC_PASSWORD: ${{ runner.os == 'macOS' && secrets.APPLE_APP_SPECIFIC_PASSWORD || '' }}
          APPLE_TEAM_ID: ${{ runner.os == 'macOS' && secrets.APPLE_TEAM_ID || '' }}
          WIN_CSC_LINK: ${{ runner.os == 'Windows' && secrets.WINDOWS_CERTIFICATE || '' }}
          WIN_CSC_KEY_PASSWORD: ${{ runner.os == 'Windows' && secrets.WINDOWS_CERTIFICATE_PASSWORD || '' }}
      - name: Test the packages
        run: npx vitest run --project desktop test/desktop/packed.test.ts
        env:
          ZOOSCOPE_PACKAGES: dist
      - uses: actions/upload-artifact@v4
        with:
          name: ${{ runner.os }}
          if-no-files-found: error
          path: |
            dist/*.AppImage
            dist/*.deb
            dist/*.rpm
            dist/*.tar.gz
            dist/*.dmg
            dist/*.zip
            dist/*.exe
            dist/*.blockmap
            dist/latest*.yml

  publish:
    needs: package
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          path: release
          merge-multiple: true
      - run: gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --verify-tag --generate-notes --prerelease=${{ contains(github.ref_name, '-') }} release/*
        env:
          GH_TOKEN: ${{ github.token }}
