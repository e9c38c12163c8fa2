name: Build

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

env:
  MAVEN_VERSION: 3.10.3

defaults:
  run:
    shell: bash

jobs:
  # Lints, runs the default, long and display tests, and fails if one is skipped.
  test:
    runs-on: ubuntu-24.04
    container:
      # The comparisons need Debian 12's etcd 3.4.23, and Ubuntu lacks other packages that .ci/run installs.
      image: debian:12
      # Some tests create mount and network namespaces, and others expect orphaned processes to be reaped.
      options: --privileged --init
    env:
      LANG: C.UTF-8
    timeout-minutes: 90
    steps:
      - name: Install what a developer's machine has
        run: |
          apt-get update -q
          apt-get install -y -q --no-install-recommends ca-certificates git procps
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "25"
      - uses: stCarolas/setup-maven@v5.1
        with:
          maven-version: ${{ env.MAVEN_VERSION }}
      - run: .ci/run
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-reports
          path: "**/target/*-reports"

  unit-test:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-15, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - uses: stCarolas/setup-maven@v5.1
        with:
          maven-version: ${{ env.MAVEN_VERSION }}
      # The test phase is not enough, because some unit tests start members from the packaged jars.
      - run: mvn --batch-mode --fail-at-end -Pextended -DskipITs verify
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-reports-${{ runner.os }}
          path: "**/target/*-reports"

  package:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-15, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - uses: stCarolas/setup-maven@v5.1
        with:
          maven-version: ${{ env.MAVEN_VERSION }}
      - name: Install the build tools
        if: runner.os == 'Linux'
        run: |
          sudo apt-get update -q
          sudo apt-get install -y -q --no-install-recommends rpm libgtk-3-0 fonts-dejavu-core
      - run: mvn --batch-mode -Pimage -DskipTests package
      # The Linux build writes its own checksums.
      - name: Write the checksums
        if: runner.os != 'Linux'
        working-directory: packaging/target/packages
        run: openssl dgst -sha256 -r e3fx* | tr -d '\r' | tee SHA256SUMS
      - uses: actions/upload-artifact@v7
        with:
          name: packages-${{ runner.os }}
          path: packaging/target/packages
          if-no-files-found: error
          compression-level: 0
          overwrite: true

  # Each package is installed on a fresh machine, so it cannot depend on files of the build.
  smoke:
    needs: package
    # A failed build on one system must not hide the results of the others.
    if: ${{ !cancelled() }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: ubuntu-24.04, package: tar.gz }
          - { os: ubuntu-24.04, package: deb }
          - { os: ubuntu-24.04, package: rpm, image: "fedora:latest" }
          - { os: ubuntu-24.04, package: portable }
          - { os: macos-15, package: dmg }
          - { os: macos-15, package: portable }
          - { os: windows-2025, package: msi }
          - { os: windows-2025, package: portable }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          sparse-checkout: packaging
      - uses: actions/setup-java@v6
        if: matrix.package == 'portable'
        with:
          distribution: temurin
          java-version: "25"
      - uses: actions/download-artifact@v8
        with:
          name: packages-${{ matrix.package == 'portable' && 'Linux' || runner.os }}
          path: packages
      - name: Verify the checksums
        working-directory: packages
        run: ${{ runner.os == 'macOS' && 'shasum -a 256' || 'sha256sum' }} -c SHA256SUMS
      - name: Install a display
        if: runner.os == 'Linux' && !matrix.image
        run: |
          sudo apt-get update -q
          sudo apt-get install -y -q --no-install-recommends xvfb xauth libgtk-3-0 libgl1 libxtst6 libxxf86vm1

      - name: Test the tar.gz
        if: matrix.package == 'tar.gz'
        run: |
          tar -xzf packages/*.tar.gz -C "$RUNNER_TEMP"
          xvfb-run -a packaging/smoke "$RUNNER_TEMP/e3fx/bin/e3fx"

      - name: Test the deb
        if: matrix.package == 'deb'
        run: |
          sudo apt-get install -y -q ./packages/*.deb
          xvfb-run -a packaging/smoke e3fx

      - name: Test the rpm
        if: matrix.package == 'rpm'
        run: |
          docker run --rm --init --volume "$PWD:/src:ro" --workdir /src ${{ matrix.image }} bash -ec '
            dnf install -y -q packages/*.rpm xorg-x11-server-Xvfb xorg-x11-xauth findutils gawk util-linux which
            xvfb-run -a packaging/smoke e3fx'

      - name: Test the dmg
        if: matrix.package == 'dmg'
        run: |
          hdiutil attach -nobrowse -readonly -mountpoint "$RUNNER_TEMP/dmg" packages/*.dmg
          ditto "$RUNNER_TEMP/dmg/e3fx.app" /Applications/e3fx.app
          codesign --verify --deep --strict /Applications/e3fx.app
          packaging/smoke /Applications/e3fx.app/Contents/{bin,MacOS}/e3fx

      - name: Install the msi
        if: matrix.package == 'msi'
        shell: pwsh
        run: |
          $msi = (Get-Item packages/*.msi).FullName
          $installer = Start-Process msiexec -ArgumentList "/i `"$msi`" /qn /norestart /l* msi.log" -Wait -PassThru
          if ($installer.ExitCode -ne 0) { Get-Content msi.log }
          exit $installer.ExitCode
      - name: Test the msi
        if: matrix.package == 'msi'
        run: packaging/smoke "/c/Program Files/e3fx/"{bin/e3fx.cmd,e3fx.exe}

      - name: Test the portable archive
        if: matrix.package == 'portable'
        run: |
          unzip -q packages/*-portable.zip -d "path with spaces"
          case $RUNNER_OS in
            Linux) xvfb-run -a packaging/smoke "path with spaces"/*/e3fx ;;
            macOS) packaging/smoke "path with spaces"/*/e3fx ;;
            Windows) packaging/smoke "path with spaces"/*/e3fx.cmd ;;
          esac

      # The release job sees only one result for the whole matrix, so each test leaves a record.
      - name: Record that the package passed
        env:
          PACKAGE: ${{ matrix.package }}
          PLACE: ${{ matrix.image || matrix.os }} (${{ runner.arch }})
        run: |
          mkdir passed
          tested=$(grep "e3fx.*$PACKAGE" packages/SHA256SUMS)
          echo "$tested $PLACE" >"passed/$RUNNER_OS-$PACKAGE"
      - uses: actions/upload-artifact@v7
        with:
          name: passed-${{ runner.os }}-${{ matrix.package }}
          path: passed
          overwrite: true

  release:
    needs: [test, smoke]
    # A package that failed is left out, and does not hold back the others.
    if: ${{ !cancelled() && needs.test.result == 'success' && startsWith(github.ref, 'refs/tags/v') }}
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          pattern: packages-*
          path: packages
          merge-multiple: true
      - uses: actions/download-artifact@v8
        with:
          pattern: passed-*
          path: passed
          merge-multiple: true
      - run: .ci/draft-release "$GITHUB_REF_NAME"
        env:
          GH_TOKEN: ${{ github.token }}
