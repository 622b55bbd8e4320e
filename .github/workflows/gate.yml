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
      - run: .ci/run ${{ inputs.arguments }}
