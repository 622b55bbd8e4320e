name: CI
on:
  pull_request:
  push:
    branches: [main]
permissions:
  contents: read
jobs:
  gate:
    strategy:
      fail-fast: false
      matrix:
        node: [20, 22, 24, 26]
    uses: ./.github/workflows/gate.yml
    with:
      node: ${{ matrix.node }}
  # This job runs what a newcomer types: without root, with Git's CRLF setting, and in an untidy path.
  newcomer:
    strategy:
      fail-fast: false
      matrix:
        system: [ubuntu-24.04, ubuntu-24.04-arm, macos-15, windows-2025]
        node: [20, 26]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 60
    steps:
      - run: git config --global core.autocrlf true
      - uses: actions/checkout@v4
        with: { path: My Café, fetch-depth: 0, persist-credentials: false }
      - uses: actions/setup-node@v4
        with: { node-version: "${{ matrix.node }}" }
      - run: npm run demo
        working-directory: My Café
      - run: npm test
        working-directory: My Café
