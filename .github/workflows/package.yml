# Builds the packages and starts them. It publishes nothing, so it is also the dry run of a release.
name: package

on:
  pull_request:
    paths: [.github/**, build/**, 'scripts/*package*', scripts/lib/signing.mjs, Containerfile, package.json]
  schedule:
    - cron: '17 2 * * 0'
  workflow_dispatch:
    inputs:
      sign:
        description: Sign the packages
        type: boolean
  workflow_call:
    inputs:
      sign:
        type: boolean

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  npm-and-container:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
        with:
          node-version: 26
          package-manager-cache: false
      - run: npm ci
      - run: npm pack
      - run: docker build --file Containerfile --tag zooscope .
      - name: Start the image, and sign in through its published port
        run: |
          docker run --detach --name zooscope --publish 127.0.0.1:8080:7181 zooscope
          timeout 120 sh -c 'until docker ps --filter health=healthy | grep -q zooscope; do sleep 1; done'
          [[ $(docker logs zooscope 2>&1) =~ token=[[:alnum:]_-]+ ]]
          curl --fail --location --cookie '' "http://localhost:8080/?${BASH_REMATCH[0]}"
          docker exec zooscope sh -c 'ssh -V && kubectl version --client'
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        with:
          name: package-npm
          path: zooscope-*.tgz
          if-no-files-found: error

  desktop:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-15, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
        with:
          node-version: 26
          package-manager-cache: false
      - if: runner.os != 'Linux'
        run: npm ci
      - if: runner.os == 'Linux'
        uses: ./.github/actions/prepare-linux
      - if: runner.os == 'Linux'
        run: |
          scripts/install-prerequisites.sh
          sudo apt-get install -y rpm libarchive-tools
      # The publish settings go into the packages, and tell the app where to check for updates.
      - name: Package
        run: npm run package -- --publish never -c.publish.provider=github "-c.publish.owner=$GITHUB_REPOSITORY_OWNER" "-c.publish.repo=${GITHUB_REPOSITORY#*/}"
        env:
          # electron-builder would otherwise skip the ad-hoc signature that Apple silicon needs.
          CSC_FOR_PULL_REQUEST: true
          # Without these secrets, the packages are not signed, and the log says so. See RELEASING.md.
          CSC_LINK: ${{ inputs.sign && runner.os == 'macOS' && secrets.MAC_CERTIFICATE || '' }}
          CSC_KEY_PASSWORD: ${{ inputs.sign && runner.os == 'macOS' && secrets.MAC_CERTIFICATE_PASSWORD || '' }}
          APPLE_ID: ${{ inputs.sign && runner.os == 'macOS' && secrets.APPLE_ID || '' }}
          APPLE_APP_SPECIFIC_PASSWORD: ${{ inputs.sign && runner.os == 'macOS' && secrets.APPLE_APP_SPECIFIC_PASSWORD || '' }}
          APPLE_TEAM_ID: ${{ inputs.sign && runner.os == 'macOS' && secrets.APPLE_TEAM_ID || '' }}
          WIN_CSC_LINK: ${{ inputs.sign && runner.os == 'Windows' && secrets.WINDOWS_CERTIFICATE || '' }}
          WIN_CSC_KEY_PASSWORD: ${{ inputs.sign && runner.os == 'Windows' && secrets.WINDOWS_CERTIFICATE_PASSWORD || '' }}
          AZURE_SIGNING_ENDPOINT: ${{ inputs.sign && runner.os == 'Windows' && vars.AZURE_SIGNING_ENDPOINT || '' }}
          AZURE_SIGNING_ACCOUNT: ${{ inputs.sign && runner.os == 'Windows' && vars.AZURE_SIGNING_ACCOUNT || '' }}
          AZURE_SIGNING_PROFILE: ${{ inputs.sign && runner.os == 'Windows' && vars.AZURE_SIGNING_PROFILE || '' }}
          AZURE_SIGNING_PUBLISHER: ${{ inputs.sign && runner.os == 'Windows' && vars.AZURE_SIGNING_PUBLISHER || '' }}
          AZURE_TENANT_ID: ${{ inputs.sign && runner.os == 'Windows' && secrets.AZURE_TENANT_ID || '' }}
          AZURE_CLIENT_ID: ${{ inputs.sign && runner.os == 'Windows' && secrets.AZURE_CLIENT_ID || '' }}
          AZURE_CLIENT_SECRET: ${{ inputs.sign && runner.os == 'Windows' && secrets.AZURE_CLIENT_SECRET || '' }}
      - run: scripts/test-packages.sh
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        with:
          name: package-${{ runner.os }}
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
