name: verify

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
  verify:
    name: ${{ matrix.os }}, Java ${{ matrix.java }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        include:
          - {os: ubuntu-latest, java: 25, containers: required}
          # The macOS runners have no container engine.
          - {os: macos-latest, java: 25, containers: "off"}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      # The build refuses the runners' Maven 3.9, which can still fetch its successor.
      - name: Install Maven 3.10
        working-directory: ${{ runner.temp }}
        run: |
          mvn -B -q dependency:copy -Dartifact=org.apache.maven:apache-maven:3.10.3:tar.gz:bin -DoutputDirectory=.
          tar -xzf apache-maven-3.10.3-bin.tar.gz
          echo "$PWD/apache-maven-3.10.3/bin" >>"$GITHUB_PATH"
      # The tests would pull these too, but a slow registry would then use up their time limits.
      - name: Pull the images of the tests
        if: matrix.containers == 'required'
        run: |
          docker pull --quiet ghcr.io/shopify/toxiproxy:2.12.0
          docker pull --quiet eclipse-temurin:25-jre-noble
          docker pull --quiet valkey/valkey:9.1.0
      - run: mvn -B -ntp verify -Pstyle -Dcontainers=${{ matrix.containers }}
      - name: Upload the test reports
        if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: test-reports-${{ matrix.os }}-${{ matrix.java }}
          path: "**/target/*-reports/"
