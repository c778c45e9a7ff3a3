name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  ci:
    runs-on: ubuntu-24.04
    # The most that GitHub allows
    timeout-minutes: 360
    env:
      # Each change passes the gate. All areas of the deep run follow every night, and on request.
      SCRIPT: ${{ (github.event_name == 'schedule' || github.event_name == 'workflow_dispatch') && '.ci/deep' || '.ci/run' }}
    container:
      # .ci/install takes its servers from Debian 12. The tests create user and network namespaces.
      image: debian:12
      options: --privileged --init
    steps:
      - name: Install the build tools
        run: |
          apt-get update
          apt-get install -y --no-install-recommends bzip2 ca-certificates curl git iproute2 maven openjdk-17-jdk-headless
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v4
        with:
          # The tests build the released versions from the history.
          fetch-depth: 0
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - uses: actions/cache@v4
        with:
          path: /root/.m2/repository
          key: maven-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-
      - name: Run the gate or the deep run
        # A step that runs out of time fails, so the reports are kept. A job that runs out of time is cancelled.
        timeout-minutes: 350
        env:
          LOCAL_REPOSITORY: /root/.m2/repository
        run: $SCRIPT
      - name: Keep what the tests have printed
        if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports
          path: |
            target/deep
            **/target/surefire-reports
            **/target/service
            **/target/*simulation-*.txt
