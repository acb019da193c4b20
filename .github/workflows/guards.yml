name: Guards

on:
  push:
    branches: [main]
    paths: ['test/simulation/**']
  pull_request:
    paths: ['test/simulation/**']
  schedule:
    - cron: '29 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  guards:
    runs-on: ubuntu-latest
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: 26
          cache: npm
      - run: npm ci && npm run test:guards
