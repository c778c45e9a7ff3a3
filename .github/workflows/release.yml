name: Release

on:
  push:
    tags: ["v[0-9]*"]

permissions:
  contents: read

# A second run waits, because cancelling the first one would not take back its upload.
concurrency:
  group: release

jobs:
  publish:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    # It holds the secrets. CONTRIBUTING.md says how to set it up.
    environment: maven-central
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      # There is no cache, so that nothing from another run gets into a release.
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 17
      - name: Publish all modules to Maven Central
        env:
          SIGNING_KEY: ${{ secrets.SIGNING_KEY }}
          SIGNING_PASSPHRASE: ${{ secrets.SIGNING_PASSPHRASE }}
          CENTRAL_USERNAME: ${{ secrets.CENTRAL_USERNAME }}
          CENTRAL_PASSWORD: ${{ secrets.CENTRAL_PASSWORD }}
        run: src/release/publish --to https://central.sonatype.com
