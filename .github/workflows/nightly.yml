name: Nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
  # A release waits for it too.
  workflow_call:

permissions:
  contents: read

jobs:
  seeds:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm run test:nightly
