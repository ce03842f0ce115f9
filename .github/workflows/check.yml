# Pushes to main and tags are checked by the workflows that publish them.
name: Check

on:
  pull_request:
  workflow_call:
    inputs:
      part:
        description: A part of .ci/release, to run in place of .ci/run.
        type: string
        default: ""
  workflow_dispatch:

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    container:
      # .ci/run installs browsers by the names of Debian's packages, which Ubuntu does not have.
      image: golang:1.27-bookworm
      # Browsers leave children to be reaped, and need more shared memory than a container's default.
      options: --init --shm-size=2g
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the lint compares with earlier releases
          persist-credentials: false
      # Debian's own Node.js is too old for the linters.
      - uses: actions/setup-node@v7
        with:
          node-version: "26"
      # Git refuses a checkout, and Firefox a home, that belongs to another user.
      - run: chown -R "$(id -u):$(id -g)" . "$HOME"
      - if: ${{ !inputs.part }}
        run: .ci/run
      - if: ${{ inputs.part }}
        run: .ci/release "$PART"
        env:
          PART: ${{ inputs.part }}
