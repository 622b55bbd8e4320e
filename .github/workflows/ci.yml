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
        node: [20, 22, 24]
    uses: ./.github/workflows/gate.yml
    with:
      node: ${{ matrix.node }}
      # A push may have several commits. A new or rewritten branch has no earlier commit to compare with.
      arguments: >-
        ${{ github.event_name == 'push' && !github.event.created && !github.event.forced
        && format('--since {0}', github.event.before) || '' }}
