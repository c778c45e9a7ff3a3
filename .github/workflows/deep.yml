name: Deep run

on:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:
    inputs:
      areas:
        description: The areas, separated by spaces, such as "redis jobs". Leave it empty to run all areas.
        type: string
      seed:
        description: The seed of a run that you want to repeat. Leave it empty for new seeds.
        type: string

permissions:
  contents: read

# Only a run with the same areas and the same seed replaces an earlier one.
concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}-${{ inputs.areas }}-${{ inputs.seed }}
  cancel-in-progress: true

# The inputs reach the scripts as environment variables, so that the shell never reads them as code.
env:
  SEED: ${{ inputs.seed }}

jobs:
  list:
    name: List the areas
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    outputs:
      areas: ${{ steps.list.outputs.areas }}
    steps:
      - uses: actions/checkout@v7
      - name: Ask the script for its areas
        id: list
        # With this line, a step also fails if the first command of a pipeline fails.
        shell: bash
        env:
          AREAS: ${{ inputs.areas }}
        run: |
          read -ra chosen <<<"${AREAS//[[:space:]]/ }"
          areas="$(.ci/deep --list "${chosen[@]}" | jq --raw-input --null-input --compact-output '[inputs]')"
          echo "areas=$areas" >>"$GITHUB_OUTPUT"

  area:
    name: ${{ matrix.area }}
    needs: list
    strategy:
      fail-fast: false
      matrix:
        area: ${{ fromJSON(needs.list.outputs.areas) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 70
    container:
      # .ci/install takes its servers from Debian 12. The tests create user and network namespaces.
      image: debian:12
      options: --privileged --init
    # The job of ci.yml begins with the same steps.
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
      # Only the gate saves this cache, because a single area downloads too little of what the gate needs.
      - uses: actions/cache/restore@v5
        with:
          path: /root/.m2/repository
          key: maven-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-
      - name: Run the area
        # A step that runs out of time fails, so the reports are kept. A job that runs out of time is cancelled.
        timeout-minutes: 60
        env:
          AREA: ${{ matrix.area }}
          LOCAL_REPOSITORY: /root/.m2/repository
        run: .ci/deep "$AREA"
      - name: Keep what the tests have printed
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports-${{ matrix.area }}-${{ github.run_attempt }}
          path: |
            target/deep
            target/starters/*/*.log
            **/target/surefire-reports
            **/target/service
            **/target/*simulation-*.txt
