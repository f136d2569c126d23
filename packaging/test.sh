#!/bin/sh
# sh packaging/test.sh: the same set-up as run.sh, then every test of the release preset. Closes with ctest's
# summary and exits with its status. Where CI is set, the checks of lint.sh and the tests labelled asan-ci under the
# sanitizers have to pass first.
set -eu

cd "$(dirname "$0")/.."
. packaging/setup.sh

# No display is needed (a test that wants one starts its own), and messages do not depend on the locale.
export QT_QPA_PLATFORM=offscreen LC_ALL=C.UTF-8

# shellcheck disable=SC2086,SC2154 # lists of words, from setup.sh
install_missing $build_packages $window_packages $test_packages
install_clients || say "clients: not all could be fetched; the tests that need them are skipped"

checks() {
    sh packaging/lint.sh
    configure asan
    say "building with the address and undefined-behaviour sanitizers"
    cmake --build --preset asan --target asan_ci --parallel 2
    say "testing with the sanitizers: the tests labelled asan-ci"
    ctest --preset asan --label-regex '^asan-ci$' --parallel 2
}

configure release
say "building the release preset (the first time takes minutes, later ones seconds)"
if [ -n "${CI-}" ]; then
    # Many steps of either side use one core only, so the two run beside each other.
    checks >build/checks.log 2>&1 &
    failed=
    cmake --build --preset release --parallel 2 || failed="the build"
    wait $! || failed="${failed:-a check}"
    cat build/checks.log
    [ -z "$failed" ] || die "$failed has failed; see above"
else
    cmake --build --preset release
fi
say "testing the release preset: every test"
exec ctest --preset release --parallel 2
