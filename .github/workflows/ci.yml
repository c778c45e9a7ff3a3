name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  gate:
    runs-on: ubuntu-24.04
    timeout-minutes: 100
    container:
      # .ci/install takes its servers from Debian 12. The tests create user and network namespaces.
      image: debian:12
      options: --privileged --init
    # The jobs of deep.yml begin with the same steps.
    steps:
      - name: Install the build tools
        run: |
          apt-get update
          apt-get install -y --no-install-recommends bzip2 ca-certificates curl git iproute2
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          # The tests build the released versions from the history.
          fetch-depth: 0
      - uses: ./.github/actions/java
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - uses: actions/cache@v5
        with:
          path: /root/.m2/repository
          key: maven-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-
      - name: Run the gate
        # A step that runs out of time fails, so the reports are kept. A job that runs out of time is cancelled.
        timeout-minutes: 90
        run: .ci/run
      - name: Keep what the tests have printed
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports-${{ github.run_attempt }}
          path: |
            **/target/surefire-reports
            **/target/service
            **/target/*simulation-*.txt
