name: Dependencies

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '43 3 * * *'

permissions:
  contents: read

jobs:
  audit:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      # Development dependencies count too, because the pages are built from them.
      - run: npm audit --audit-level=high
