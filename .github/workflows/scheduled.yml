name: scheduled

on:
  schedule:
    - cron: "17 3 * * 0"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}

jobs:
  full:
    name: ${{ matrix.part }}
    runs-on: ubuntu-latest
    timeout-minutes: 120
    strategy:
      fail-fast: false
      max-parallel: 4
      matrix:
        # Not run here:
        #   need root on Debian: user, workflow, mongodb, spark, vm, podman
        #   need dedicated cores: processes, router, routing, macos
        #   measurements: decision, headline, lease, recording, tolerance, advice, logs, sysctls, latency, application, remedies, client
        part:
          - long
          - data
          - products
          - settings
          - consul
          - calibration
          - compose
          - vendor
          - kubernetes
          - proxy
          - maintenance
          - refresh
          - dcs
          - disks
          - node
          - systems
          - variants
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      # The build refuses the runners' Maven 3.9, which can still fetch its successor.
      - name: Install Maven 3.10
        working-directory: ${{ runner.temp }}
        run: |
          mvn -B -q dependency:copy -Dartifact=org.apache.maven:apache-maven:3.10.3:tar.gz:bin -DoutputDirectory=.
          tar -xzf apache-maven-3.10.3-bin.tar.gz
          echo "$PWD/apache-maven-3.10.3/bin" >>"$GITHUB_PATH"
      - run: .ci/full ${{ matrix.part }}
        env:
          OFFICIAL_IMAGES: "true"
      - name: Upload the test reports and runs
        if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: reports-${{ matrix.part }}
          path: |
            **/target/*-reports/
            results/runs/
