# The checks that take too long for every commit. This file has never run on GitHub.
name: weekly

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    strategy:
      fail-fast: false
      matrix:
        command:
          - sh packaging/sanitize.sh asan
          - sh packaging/sanitize.sh tsan
          - env MAQUETA_SEED="$GITHUB_RUN_NUMBER"001 sh packaging/test.sh --long
          - sh packaging/lint.sh --changed
    container:
      image: debian:12
      # The thread sanitizer turns the randomization of addresses off, which the default profile forbids.
      options: --init --shm-size 1g --security-opt seccomp=unconfined
    steps:
      - run: apt-get update && apt-get install --yes git bzip2 ca-certificates && git config --global safe.directory '*'
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: sh packaging/toolchain.sh /usr/local
      - run: ${{ matrix.command }}
