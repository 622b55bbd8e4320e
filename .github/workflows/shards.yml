# Runs every check at its small size, on one commit. The gate fails if the matrix lacks a shard.
name: Shards
on:
  workflow_call:
  workflow_dispatch:
permissions:
  contents: read
jobs:
  shard:
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6]
    uses: ./.github/workflows/gate.yml
    with:
      arguments: --all --shard ${{ matrix.shard }}/6
