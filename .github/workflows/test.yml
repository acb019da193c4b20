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
          node-version: 20
          cache: npm
      - run: npm ci && npm test
