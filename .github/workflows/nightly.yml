name: nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
  # release.yml runs it before it publishes.
  workflow_call:

permissions:
  contents: read

jobs:
  full:
    name: ${{ matrix.shard }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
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
          # The tests build earlier releases.
          fetch-depth: 0
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v3
      # Root installs the programs that the tests need, mounts disks and creates networks.
      - run: sudo env "PATH=$PATH" "COPSE_SCALE=$SCALE" npm run test:full -- --shard ${{ matrix.shard }}
        env:
          # The sizes of these shards are mostly numbers of seeds.
          SCALE: ${{ contains('generated simulation zookeeper', matrix.shard) && 3 || 1 }}

  figures:
    name: the figures of rollouts
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: COPSE_SEEDS=100 npm run test:full -- rollout-figures

  uws:
    name: the makers' newest uWebSockets.js
    # Their release can change on any day, so it doesn't hold up a release of ours.
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: node scripts/install.js
      - name: Install it, because npm has no build for this Node
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh release download --repo uNetworking/uWebSockets.js --archive tar.gz --output "$RUNNER_TEMP/uws.tgz"
          mkdir node_modules/uWebSockets.js
          tar -xzf "$RUNNER_TEMP/uws.tgz" --strip-components 1 -C node_modules/uWebSockets.js
      - run: sudo env "PATH=$PATH" COPSE_TRANSPORT=uws npm test -- --no-skips contracts/ports/listener protocol/http protocol/long-values protocol/timeouts protocol/znodes e2e/setup/transport
      - name: The other tests that run over both transports
        run: |
          sudo apt-get update
          sudo env "PATH=$PATH" npm run test:full -- --no-skips protocol/forwarded protocol/ofrep protocol/security \
            bad-input-uws strangers/connections strangers/memory operations/status e2e/http/shared-caches e2e/http/proxies

  mutants:
    name: mutants of ${{ matrix.package }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        package: [raft, log]
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: npm run test:mutants -- packages/${{ matrix.package }}
