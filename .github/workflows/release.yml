name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  check:
    uses: ./.github/workflows/check.yml

  release-check:
    uses: ./.github/workflows/release-check.yml

  release:
    needs: [check, release-check]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    env:
      CGO_ENABLED: "0"
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27"
          check-latest: true
      - run: go run ./cmd/tabletop/release --out dist --version "$GITHUB_REF_NAME"
      - run: go run ./cmd/tabletop bundle --out site
      - name: Attach the archives and the page to the tag
        env:
          GH_TOKEN: ${{ github.token }}
        # The release exists already if the tag was made with it, or if this job is run again.
        run: |
          if gh release view "$GITHUB_REF_NAME" >/dev/null 2>&1; then
            gh release upload "$GITHUB_REF_NAME" dist/* site/tabletop.html --clobber
          else
            gh release create "$GITHUB_REF_NAME" dist/* site/tabletop.html --verify-tag --generate-notes
          fi
