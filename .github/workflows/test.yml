name: Test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

env:
  REQUIRE_BROWSER: 'true'

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: 26
          cache: npm
      - run: npm ci && npm test

  journeys:
    name: Other journeys, part ${{ matrix.shard }}
    runs-on: ubuntu-latest
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: 26
          cache: npm
      - run: npm ci && npm run build
      - run: npm run test:rest -- --project journeys --shard=${{ matrix.shard }}/${{ strategy.job-total }}
