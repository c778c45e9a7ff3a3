name: Install Java and Maven
description: Installs the versions that the build requires, which are newer than those of Debian and of the runners.
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: 25
    - shell: bash
      env:
        VERSION: 3.10.3
        SHA512: 7d3df2acfb4fd2a6e0e2bd19509e336484cc7c205e6c26bdba4cf5656a6513ee64d97e8de0350eb484b8e905c9b4b0058b9a14086293fed788599b593a3c16ff
      run: |
        cd "$RUNNER_TEMP"
        curl -fsS -o maven.tar.gz "https://repo.maven.apache.org/maven2/org/apache/maven/apache-maven/$VERSION/apache-maven-$VERSION-bin.tar.gz"
        sha512sum --check <<<"$SHA512  maven.tar.gz"
        tar -xzf maven.tar.gz
        echo "$PWD/apache-maven-$VERSION/bin" >>"$GITHUB_PATH"
