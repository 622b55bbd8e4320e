# Provides Debian with Node, Go, Rust and micromamba, and calls .ci/run. The other workflows call this one.
name: Gate
on:
  workflow_call:
    inputs:
      node: { type: number, required: true }
      arguments: { type: string, default: "" }
permissions:
  contents: read
jobs:
  run:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    container:
      image: rust:1-bookworm
      # Some tests mount a small disk, create namespaces or listen on IPv6.
      options: --privileged --init --sysctl net.ipv6.conf.all.disable_ipv6=0
    steps:
      - uses: actions/checkout@v4
        with: { fetch-depth: 0, persist-credentials: false }
      - uses: actions/setup-node@v4
        with: { node-version: "${{ inputs.node }}" }
      - uses: actions/setup-go@v5
        with: { go-version: stable, cache: false }
      - uses: mamba-org/setup-micromamba@v2
      - run: git config --global --add safe.directory '*'
      # Each run continues the record of the last passing one, so the queue moves on although CI commits nothing.
      - uses: actions/cache@v4
        with:
          path: test/gate/record.tsv
          key: gate-${{ inputs.node }}-${{ hashFiles('test/gate/record.tsv') }}-${{ github.run_id }}
          restore-keys: gate-${{ inputs.node }}-${{ hashFiles('test/gate/record.tsv') }}-
      - run: .ci/run ${{ inputs.arguments }}
