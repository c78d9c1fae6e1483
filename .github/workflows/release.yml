name: release

on:
  push:
    branches: [main]

permissions:
  contents: read

concurrency: release

jobs:
  plan:
    # The owner sets this variable once npm trusts the workflow (CONTRIBUTING.md).
    if: vars.PUBLISH == 'true'
    runs-on: ubuntu-latest
    timeout-minutes: 5
    outputs:
      publishes: ${{ steps.version.outputs.publishes }}
    steps:
      - uses: actions/checkout@v6
      - name: A version is published once, and its release on GitHub is the last step
        id: version
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          if grep --quiet '^## Unreleased' CHANGELOG.md; then exit 0; fi
          version=$(jq --raw-output .version package.json)
          if ! gh release view "v$version" >/dev/null; then echo publishes=true >> "$GITHUB_OUTPUT"; fi

  tests:
    needs: plan
    if: needs.plan.outputs.publishes == 'true'
    uses: ./.github/workflows/nightly.yml

  build:
    needs: tests
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: npx --yes pnpm@12 install --frozen-lockfile
      - name: Build the single executable and the packages
        run: |
          npx --yes pnpm@12 release:executable "$RUNNER_TEMP/release/executable"
          .github/pack.sh "$RUNNER_TEMP/release/packages"
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: ${{ runner.temp }}/release

  # Each architecture has its own runner, so its image is built and started without emulation.
  image:
    needs: tests
    strategy:
      matrix:
        include:
          - { architecture: amd64, runner: ubuntu-latest }
          - { architecture: arm64, runner: ubuntu-24.04-arm }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: .github/build-image.sh ${{ matrix.architecture }} "$RUNNER_TEMP/image"
      - uses: actions/upload-artifact@v7
        with:
          name: release-${{ matrix.architecture }}
          path: ${{ runner.temp }}/image

  # A separate job that installs nothing, so no dependency runs with the permission to publish.
  publish:
    needs: [build, image]
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
      packages: write
      # Trusted publishing: npm accepts this job without a token, and records its commit and run.
      id-token: write
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          # Trusted publishing needs npm 11.5.1. No registry-url: its .npmrc would demand a token.
          node-version: 26
      - uses: actions/download-artifact@v7
        with:
          pattern: release*
          merge-multiple: true
          path: ${{ runner.temp }}/release
      - run: node scripts/publish.js --from "$RUNNER_TEMP/release/packages"
      - run: .github/publish-builds.sh "$RUNNER_TEMP/release"
        env:
          GITHUB_TOKEN: ${{ secrets.GITHUB_TOKEN }}
