# Provides Debian with the tools that the gate needs, and calls .ci/run. The other workflows call this one.
name: Gate
on:
  workflow_call:
    inputs:
      arguments: { type: string, default: "" }
permissions:
  contents: read
jobs:
  run:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    container:
      image: rust:1.100-bookworm
      # Some tests mount a small disk, create namespaces or listen on IPv6.
      options: --privileged --init --sysctl net.ipv6.conf.all.disable_ipv6=0
    steps:
      - uses: actions/checkout@v4
        with: { fetch-depth: 0, persist-credentials: false }
      - uses: actions/setup-node@v4
        with: { node-version: 26 }
      - uses: actions/setup-go@v5
        with: { go-version: "1.27", cache: false }
      - uses: mamba-org/setup-micromamba@v2
      - name: Install Python, Java, Maven and GCC
        run: |
          micromamba create -y -p /opt/tools -c conda-forge python=3.15 openjdk=25 gcc=16
          curl -fsSL https://repo.maven.apache.org/maven2/org/apache/maven/apache-maven/3.10.3/apache-maven-3.10.3-bin.tar.gz |
            tar -xz -C /opt
          printf "%s\n" /opt/tools/bin /opt/apache-maven-3.10.3/bin >> "$GITHUB_PATH"
      - run: git config --global --add safe.directory '*'
      - run: .ci/run ${{ inputs.arguments }}
