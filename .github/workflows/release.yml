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
    # It holds the secrets. src/release/README.md says how to set it up.
    environment: maven-central
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # A published POM cannot be corrected.
      - name: Check that the home of the project is this repository
        run: |
          if ! grep -qiF "<project.home>$GITHUB_SERVER_URL/$GITHUB_REPOSITORY</project.home>" pom.xml; then
            echo "Set project.home in pom.xml to $GITHUB_SERVER_URL/$GITHUB_REPOSITORY." >&2
            exit 1
          fi
      # There is no cache, so that nothing from another run gets into a release.
      - uses: ./.github/actions/java
      - name: Publish all modules to Maven Central
        env:
          SIGNING_KEY: ${{ secrets.SIGNING_KEY }}
          SIGNING_PASSPHRASE: ${{ secrets.SIGNING_PASSPHRASE }}
          CENTRAL_USERNAME: ${{ secrets.CENTRAL_USERNAME }}
          CENTRAL_PASSWORD: ${{ secrets.CENTRAL_PASSWORD }}
        run: src/release/publish --to https://central.sonatype.com
