# Builds, tests and packs Maqueta on Linux, Windows and macOS. A tag such as v0.1.0 also gets a release with the
# packages. This file has never run on GitHub: it has only passed actionlint, with shellcheck.
name: build

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

env:
  CCACHE_MAXSIZE: 2G
  # The compiler is installed anew in each run, so its date says nothing.
  CCACHE_COMPILERCHECK: content

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  lint:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    container: debian:12
    steps:
      # The history tells packaging/lint.sh which files have changed.
      - run: apt-get update && apt-get install --yes git bzip2 ca-certificates && git config --global safe.directory '*'
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: sh packaging/toolchain.sh /usr/local
      - run: sh packaging/lint.sh

  sanitizers:
    runs-on: ubuntu-24.04
    timeout-minutes: 330
    container:
      image: debian:12
      # Tests wait for orphaned processes to go, which takes an init. Chromium needs the shared memory.
      options: --init --shm-size 1g
    strategy:
      fail-fast: false
      matrix:
        preset: [asan, tsan]
    steps:
      - run: apt-get update && apt-get install --yes git bzip2 ca-certificates
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: sh packaging/toolchain.sh /usr/local
      - run: sh packaging/sanitize.sh ${{ matrix.preset }}

  linux:
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    container:
      # The archive needs the glibc of the system that made it.
      image: debian:12
      # Tests wait for orphaned processes to go, which takes an init. Chromium needs the shared memory.
      options: --init --shm-size 1g
    env:
      MAQUETA_WERROR: "ON"
      CCACHE_DIR: /var/cache/maqueta
    steps:
      # A cache is found only with the compression that saved it, so zstd comes first.
      - run: apt-get update && apt-get install --yes git zstd bzip2 ca-certificates && git config --global safe.directory '*'
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/cache/restore@v5
        with:
          path: ${{ env.CCACHE_DIR }}
          key: ccache-linux-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: ccache-linux-
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: sh packaging/toolchain.sh /usr/local
      - run: sh packaging/test.sh --package
      - run: sh packaging/bundle.sh
      - run: sh packaging/deb.sh
      - if: ${{ !cancelled() }}
        uses: actions/cache/save@v5
        with:
          path: ${{ env.CCACHE_DIR }}
          key: ccache-linux-${{ github.run_id }}-${{ github.run_attempt }}
      - uses: actions/upload-artifact@v7
        with:
          name: package-linux
          path: |
            build/maqueta-*-linux-*.tar.gz
            build/maqueta_*.deb
          if-no-files-found: error

  windows-build:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    env:
      LIBRARIES: ~/.cache/maqueta/windows/debian/opt/windows
      CACHES: |
        ~/.cache/ccache
        ~/.cache/maqueta/windows/debian/root/.cache/ccache
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      # The Debian around the libraries belongs to root and is quickly made again, so it is not kept.
      - id: libraries
        uses: actions/cache/restore@v5
        with:
          path: ${{ env.LIBRARIES }}
          key: windows-${{ hashFiles('packaging/windows/libraries.sh', 'packaging/windows/mingw.cmake') }}
      - uses: actions/cache/restore@v5
        with:
          path: ${{ env.CACHES }}
          key: ccache-windows-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: ccache-windows-
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: sh packaging/toolchain.sh "$RUNNER_TEMP/tools" && echo "$RUNNER_TEMP/tools/bin" >>"$GITHUB_PATH"
      - run: sh packaging/windows.sh
      - if: steps.libraries.outputs.cache-hit != 'true'
        uses: actions/cache/save@v5
        with:
          path: ${{ env.LIBRARIES }}
          key: ${{ steps.libraries.outputs.cache-primary-key }}
      - name: Test under Wine
        run: sh packaging/windows/check.sh
      - run: sudo chmod -R a+rX ~/.cache/maqueta/windows/debian/root
      - uses: actions/cache/save@v5
        with:
          path: ${{ env.CACHES }}
          key: ccache-windows-${{ github.run_id }}-${{ github.run_attempt }}
      - uses: actions/upload-artifact@v7
        with:
          name: package-windows
          path: build/maqueta-*-windows-*.zip
          if-no-files-found: error
      - uses: actions/upload-artifact@v7
        with:
          name: tests-windows
          path: |
            build/windows/tests/history_tests.exe
            build/windows/tests/platform_tests.exe
          if-no-files-found: error
          retention-days: 3

  windows:
    needs: windows-build
    runs-on: windows-2025
    timeout-minutes: 30
    defaults:
      run:
        shell: pwsh
    env:
      MAQUETA_SOURCE_DIR: ${{ github.workspace }}
      # Without a console, QtTest would write to the debugger.
      QT_FORCE_STDERR_LOGGING: 1
    steps:
      - name: Keep the line ends of the tests' files
        run: git config --global core.autocrlf false
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          pattern: "{package,tests}-windows"
          merge-multiple: true
          path: build
      - name: Use the program in a folder with accents and spaces
        run: |
          $PSNativeCommandUseErrorActionPreference = $true
          $folder = Join-Path $env:RUNNER_TEMP 'Prácticas de Begoña'
          Expand-Archive -Path (Get-Item build/maqueta-*.zip) -DestinationPath $folder
          $program = (Get-Item "$folder/maqueta-*").FullName
          $env:PATH = "$program;$env:PATH"
          Set-Location $folder

          maqueta --version
          maqueta run --apply "$program/doc/resources/examples/shop.yaml" --for 2m --out 'mi clúster.maqueta'
          # This one saves over the old file.
          maqueta run 'mi clúster.maqueta' --for 1m --out 'mi clúster.maqueta'
          foreach ($picture in 'el año.png', 'el año.svg', 'el año.pdf') {
              maqueta export 'mi clúster.maqueta' --to $picture
              if ((Get-Item $picture).Length -lt 1000) { throw "$picture is too small to be a picture" }
          }
          maqueta lesson try empty-a-worker --solution --name 'Begoña Núñez' --out 'entrega de Begoña.maqueta'
          [Console]::OutputEncoding = [Text.UTF8Encoding]::new($false)
          $grades = maqueta lesson grade empty-a-worker 'entrega de Begoña.maqueta' --format csv | Out-String
          $grades
          if (-not $grades.Contains('Begoña Núñez')) { throw 'the grades lack the name of the student' }
      - run: ./packaging/windows/try_zip.ps1 (Get-Item build/maqueta-*.zip) build/tried
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: window-on-windows
          path: build/tried/window.png
          retention-days: 3
      - run: build/history_tests.exe fixed_runs
      - run: build/platform_tests.exe windows

  macos:
    runs-on: macos-15
    timeout-minutes: 240
    env:
      WINDOW_TESTS: ^(views|window|course)/
      CCACHE_DIR: ${{ github.workspace }}/build/ccache
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/cache/restore@v5
        with:
          path: ${{ env.CCACHE_DIR }}
          key: ccache-macos-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: ccache-macos-
      - run: brew install micromamba
      - run: micromamba create --yes --file packaging/environment.yml
      # The image is kept before the tests run, so that it can be tried whatever they say.
      - run: micromamba run --name maqueta sh packaging/macos.sh
      - uses: actions/upload-artifact@v7
        with:
          name: package-macos
          path: build/maqueta-*-macos-*.dmg
          if-no-files-found: error
      - run: micromamba run --name maqueta cmake --preset release
      - run: micromamba run --name maqueta cmake --build --preset release
      - run: mkdir -p ~/Library/Fonts && cp build/fonts/*.ttf ~/Library/Fonts && echo "$PWD/build/kubectl" >>"$GITHUB_PATH"
      - run: micromamba run --name maqueta ctest --preset release --parallel 2 --exclude-regex "$WINDOW_TESTS"
        env:
          QT_QPA_PLATFORM: offscreen
      # These compare pictures and measures of text that were made with FreeType, and a Mac draws with Core Text.
      - run: micromamba run --name maqueta ctest --preset release --parallel 2 --tests-regex "$WINDOW_TESTS"
        continue-on-error: true
        timeout-minutes: 60
      - if: ${{ !cancelled() }}
        uses: actions/cache/save@v5
        with:
          path: ${{ env.CCACHE_DIR }}
          key: ccache-macos-${{ github.run_id }}-${{ github.run_attempt }}

  # It finds on Linux most of what would stop the Mac's compiler.
  libcxx:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    container:
      image: debian:12
      options: --init
    steps:
      - run: apt-get update && apt-get install --yes git bzip2 ca-certificates curl
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: sh packaging/clang.sh

  release:
    needs: [lint, sanitizers, linux, windows, macos]
    # Nobody has built for macOS yet, so a failure there does not hold the others back.
    if: >-
      !cancelled() && github.event_name == 'push' && github.ref_type == 'tag' &&
      needs.lint.result == 'success' && needs.sanitizers.result == 'success' &&
      needs.linux.result == 'success' && needs.windows.result == 'success'
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
      TAG: ${{ github.ref_name }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: package-*
          merge-multiple: true
      - name: Attach the packages and their sums
        run: |
          if [ ! -f "maqueta-${TAG#v}-windows-x86_64.zip" ]; then
              echo "::error::The tag $TAG does not name the version in CMakeLists.txt."
              exit 1
          fi
          sha256sum maqueta* >SHA256SUMS
          if gh release view "$TAG" >/dev/null 2>&1; then
              gh release upload "$TAG" --clobber maqueta* SHA256SUMS
          else
              gh release create "$TAG" --verify-tag --title "Maqueta ${TAG#v}" --generate-notes maqueta* SHA256SUMS
          fi
