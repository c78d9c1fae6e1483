name: ci

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  commits:
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-latest
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
      - run: .github/check-commits.sh "origin/$GITHUB_BASE_REF"

  all:
    name: Linux, ${{ matrix.shard }}
    runs-on: ubuntu-latest
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        shard:
          [
            core,
            generated,
            simulation,
            processes,
            operations,
            pages,
            zookeeper,
            packaging,
            releases,
          ]
    steps:
      - uses: actions/checkout@v6
        with:
          # A test mixes an ensemble with the last release.
          fetch-depth: 0
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - name: What the tests drive besides copse
        run: sudo apt-get update && xargs -a .ci/packages sudo apt-get install --yes --no-install-recommends libcurator-recipes-java
      # The shard's quick and `ci` tests. Without root, so some are skipped, which the nightly workflow runs.
      - run: npm test -- --shard ${{ matrix.shard }}

  windows:
    name: Windows
    runs-on: windows-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - name: Install from git, and use the client, the command and a hub
        shell: bash
        working-directory: ${{ runner.temp }}
        run: |
          clone=$(cygpath -m "$GITHUB_WORKSPACE")
          git -C "$clone" branch tested
          mkdir app && cd app
          echo '{ "private": true }' > package.json
          npm install "git+file:///$clone#tested"
          npx --no -- copse dev -- npm --version
          cp "$clone/test/packaging/installed.js" installed.mjs
          node installed.mjs

  macos:
    name: macOS
    runs-on: macos-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - name: What needs neither Linux nor ZooKeeper
        run: npm test -- packages test/contracts test/protocol test/exactly-once
