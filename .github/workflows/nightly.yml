name: Nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

env:
  REQUIRE_BROWSER: 'true'

jobs:
  search:
    name: ${{ matrix.name }}
    runs-on: ubuntu-latest
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: All tests
            command: npm run test:all
          - name: 1,000 simulated days
            command: SEEDS=1000 npm run simulate
          - name: All actions, five deep
            command: npm run explore -- --depth 5
          - name: One approval, six deep
            command: npm run explore -- --depth 6 --line 1 --without archive,delete
          - name: Lines, seven deep
            command: >-
              npm run explore -- --depth 7 --only plain,undo,either,validity
              --without move,reassign,add,away,leave,wait-almost,edit,archive
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: ${{ matrix.command }}

  # Some libraries choose their code by what Node offers, such as Temporal, so Node 26 doesn't run what Forge runs.
  forge-node:
    name: On Forge's Node
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: 24
          cache: npm
      - run: npm ci && npm run build
      - run: npx vitest run --project fast
      - run: npx vitest run --project package forge-bundle
