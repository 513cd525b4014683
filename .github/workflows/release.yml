# Publishes a release when a version tag is pushed. It uploads all the packages or none. The npm package and the
# container image are published only if the repository variables PUBLISH_NPM and PUBLISH_CONTAINER are true.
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
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 22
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
      - uses: actions/download-artifact@v7
        with:
          pattern: package-*
          path: release
          merge-multiple: true
      - name: Write the checksums
        run: |
          (cd release && sha256sum -- *) > SHA256SUMS
          mv SHA256SUMS release/
      - run: gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --verify-tag --generate-notes --prerelease=${{ contains(github.ref_name, '-') }} release/*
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
      - uses: actions/setup-node@v5
        with:
          # Trusted publishing needs npm 11.5.1 or later.
          node-version: 24
          registry-url: https://registry.npmjs.org
      - uses: actions/download-artifact@v7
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
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v7
        with:
          name: package-npm
      - uses: docker/setup-qemu-action@v4
      - uses: docker/setup-buildx-action@v4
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
