# Publishes a release for a tag such as v1.2.0. A manual run is a trial: it only leaves the files as the artifact "release".
# This workflow has not run on GitHub yet. It does not run the test suite: see "Making a release" in CONTRIBUTING.md.
name: release

on:
  push:
    tags: ['v*']
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    shell: bash

env:
  TRIAL: ${{ github.event_name == 'workflow_dispatch' && '--trial' || '' }}
  # To publish with an outdated Node.js, set the repository variable ALLOW_OLD_NODE to the tag.
  OLD_NODE: ${{ vars.ALLOW_OLD_NODE == github.ref_name && '--allow-old-node' || '' }}

jobs:
  build:
    strategy:
      matrix:
        include:
          - { arch: x64, runner: ubuntu-24.04 }
          - { arch: arm64, runner: ubuntu-24.04-arm }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    # The tests of the packages use dpkg, rpm, xz and strip of Debian 12, while those of the runner change with its image.
    # The build links nothing, so the binary needs the same glibc as Node.js, wherever it is built.
    container:
      image: debian:12
      options: --init
    env:
      ARCH: ${{ matrix.arch }}
      DEBIAN_FRONTEND: noninteractive
    steps:
      # Without git, the checkout would have no commit and no tag. The calls that fill the code caches use ip, ss and ping.
      - name: Install the tools
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates git npm libatomic1 binutils rpm xz-utils \
            iproute2 iputils-ping iputils-arping
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # This shallow checkout has only the pushed tag. So `npm run release` fails unless that tag names the version.
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      # No dependency needs an install script, and the script `prepare` is only for `npm pack`.
      - run: npm ci --ignore-scripts
      - run: npm run release -- --arch "$ARCH" ${TRIAL:+"$TRIAL"} ${OLD_NODE:+"$OLD_NODE"}
      - name: Install the .deb, and run its checks
        run: |
          apt-get install -y --no-install-recommends ./dist/release/*.deb
          cmp /usr/lib/nagios/plugins/lvs-checks dist/release/lvs-checks-*-linux-"$ARCH"
          "node_modules/node-linux-$ARCH/bin/node" scripts/verify-binary.ts --sample /usr/lib/nagios/plugins
      - uses: actions/upload-artifact@v7
        with:
          name: files-${{ matrix.arch }}
          path: dist/release
          if-no-files-found: error
          retention-days: 7

  join:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: npm ci --ignore-scripts
      - uses: actions/download-artifact@v8
        with:
          pattern: files-*
          merge-multiple: true
          path: dist/release
      - run: npm run release -- --join --repository "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" ${TRIAL:+"$TRIAL"} ${OLD_NODE:+"$OLD_NODE"}
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: dist/release
          if-no-files-found: error
          retention-days: 7

  # Only this job may write to the repository, so it runs no code of the project or of npm.
  publish:
    if: github.event_name == 'push'
    needs: join
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
      - run: sha256sum -c SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --title "${GITHUB_REF_NAME#v}" --notes-file NOTES.md ./*
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
