# Builds the tarball of a release, with the addon of each platform and a signed provenance. It publishes nothing.
name: Release
on:
  push:
    tags: ["v*"]
  workflow_dispatch:
permissions:
  contents: read
jobs:
  shards:
    uses: ./.github/workflows/shards.yml
  addon:
    strategy:
      matrix:
        system: [ubuntu-24.04, ubuntu-24.04-arm, macos-15, macos-15-intel, windows-2025]
    runs-on: ${{ matrix.system }}
    # The addon needs at least the glibc that built it, so Linux builds it on an older system than the runner's.
    container: ${{ startsWith(matrix.system, 'ubuntu') && 'rust:1.100-bookworm' || '' }}
    steps:
      - uses: actions/checkout@v4
        with: { persist-credentials: false }
      - uses: actions/setup-node@v4
        with: { node-version: 26 }
      - run: npx --yes pnpm@12.31.0 install --frozen-lockfile
      - run: npm run addon
      - run: npx vitest run packages/crypto
        env: { NARSES_ADDON: required }
      - uses: actions/upload-artifact@v4
        with: { name: "addon-${{ matrix.system }}", path: packages/crypto/addon/built, if-no-files-found: error }
  pack:
    needs: [shards, addon]
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v4
        with: { persist-credentials: false }
      - uses: actions/setup-node@v4
        with: { node-version: 26 }
      - uses: actions/setup-go@v5
        with: { go-version: "1.27", cache: false }
      - uses: actions/download-artifact@v4
        with: { pattern: addon-*, merge-multiple: true, path: packages/crypto/addon/built }
      - run: npx --yes pnpm@12.31.0 install --frozen-lockfile
      - run: npx --yes pnpm@12.31.0 pack --pack-destination artifacts
      - run: cp dist/bundled.cdx.json artifacts
      - name: Scan the bundled packages and the addon's crates
        run: >-
          go run github.com/google/osv-scanner/v2/cmd/osv-scanner@v2.2.4 scan source
          --lockfile artifacts/bundled.cdx.json --lockfile packages/crypto/addon/Cargo.lock
      - uses: actions/upload-artifact@v4
        with: { name: package, path: artifacts, if-no-files-found: error }
  # Only this job may sign, and it runs no code of the dependencies.
  attest:
    needs: pack
    runs-on: ubuntu-24.04
    permissions: { contents: read, id-token: write, attestations: write }
    steps:
      - uses: actions/download-artifact@v4
        with: { name: package }
      - uses: actions/attest-build-provenance@v3
        with: { subject-path: narses-*.tgz }
