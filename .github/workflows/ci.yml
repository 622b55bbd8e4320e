name: CI
on:
  pull_request:
  push:
    branches: [main]
permissions:
  contents: read
jobs:
  gate:
    uses: ./.github/workflows/gate.yml
    with:
      arguments: --since ${{ github.event.pull_request.base.sha || github.event.before }}
  shards:
    if: github.event_name == 'push'
    uses: ./.github/workflows/shards.yml
  # This job runs what a newcomer types: without root, with Git's CRLF setting, and in an untidy path.
  newcomer:
    strategy:
      fail-fast: false
      matrix:
        system: [ubuntu-24.04, ubuntu-24.04-arm, macos-15, windows-2025]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 60
    steps:
      - run: git config --global core.autocrlf true
      - uses: actions/checkout@v4
        with: { path: My Café, fetch-depth: 0, persist-credentials: false }
      - uses: actions/setup-node@v4
        with: { node-version: 26 }
      - run: npm run demo
        working-directory: My Café
      - run: npm test
        working-directory: My Café
