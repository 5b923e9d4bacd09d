# This workflow has not run on GitHub yet. It only calls the commands of the README and of CONTRIBUTING.md.
name: test

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  readme:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v6
      - run: npm ci && npm start
      - run: npm test

  gate:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    container:
      image: debian:12
      # The tests make namespaces, and boot hosts with systemd.
      options: --privileged --init
    steps:
      # Debian's image omits the documentation of packages, but the tests read the samples of keepalived.
      - run: rm -f /etc/dpkg/dpkg.cfg.d/docker
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git npm
      - uses: actions/checkout@v6
        with:
          # The tests of an upgrade build earlier releases from their commits.
          fetch-depth: 0
      - run: .ci/run
