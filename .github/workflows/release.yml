# Publishes a release when a version tag is pushed. It uploads all the packages or none. The npm package and the
# container image are published only if the repository variables PUBLISH_NPM and PUBLISH_CONTAINER are true.
# No job that builds or publishes a package uses a cache, because other runs can write to it.
name: release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  check:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
        with:
          node-version: 26
          package-manager-cache: false
      - run: node scripts/check-release.mjs "$GITHUB_REF_NAME"
        env:
          PUBLISH_NPM: ${{ vars.PUBLISH_NPM }}

  test:
    needs: check
    uses: ./.github/workflows/test.yml

  release-check:
    needs: check
    uses: ./.github/workflows/release-check.yml

  package:
    needs: [test, release-check]
    uses: ./.github/workflows/package.yml
    with:
      sign: true
    secrets: inherit

  publish:
    needs: package
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          persist-credentials: false
      - uses: actions/download-artifact@37930b1c2abaa49bbe596cd826c3c89aef350131 # v7.0.0
        with:
          pattern: package-*
          path: release
          merge-multiple: true
      - name: Write the checksums
        run: |
          (cd release && sha256sum -- *) > SHA256SUMS
          mv SHA256SUMS release/
      - run: node scripts/release-notes.mjs > release-notes.md
      - run: gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --verify-tag --notes-file release-notes.md --prerelease=${{ contains(github.ref_name, '-') }} release/*
        env:
          GH_TOKEN: ${{ github.token }}

  npm:
    needs: publish
    if: vars.PUBLISH_NPM == 'true'
    runs-on: ubuntu-24.04
    permissions:
      # This logs in as the package's trusted publisher, which is this file by name, and signs the provenance.
      id-token: write
    steps:
      - uses: actions/setup-node@a0853c24544627f65ddf259abe73b1d18a591444 # v5.0.0
        with:
          # Trusted publishing needs npm 11.5.1 or later.
          node-version: 26
          registry-url: https://registry.npmjs.org
          package-manager-cache: false
      - uses: actions/download-artifact@37930b1c2abaa49bbe596cd826c3c89aef350131 # v7.0.0
        with:
          name: package-npm
      - run: npm publish ./zooscope-*.tgz --provenance --access public --tag ${{ contains(github.ref_name, '-') && 'next' || 'latest' }}

  container:
    needs: publish
    if: vars.PUBLISH_CONTAINER == 'true'
    runs-on: ubuntu-24.04
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          persist-credentials: false
      - uses: actions/download-artifact@37930b1c2abaa49bbe596cd826c3c89aef350131 # v7.0.0
        with:
          name: package-npm
      - uses: docker/setup-qemu-action@96fe6ef7f33517b61c61be40b68a1882f3264fb8 # v4.2.0
        with:
          cache-image: false
      - uses: docker/setup-buildx-action@37fe631027851001ddb9b187196cc803df7f5f0e # v4.3.0
        with:
          cache-binary: false
      - name: Build and push the image
        run: |
          image=ghcr.io/${GITHUB_REPOSITORY,,}
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$TOKEN"
          docker buildx build --file Containerfile --platform linux/amd64,linux/arm64 --provenance mode=max --push \
            --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" \
            --tag "$image:${GITHUB_REF_NAME#v}" --tag "$image:$CHANNEL" .
        env:
          TOKEN: ${{ github.token }}
          CHANNEL: ${{ contains(github.ref_name, '-') && 'next' || 'latest' }}
