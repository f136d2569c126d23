#!/bin/sh
# sh packaging/test.sh: the same set-up as run.sh, then every test of the release preset. Closes with ctest's
# summary and exits with its status. Where CI is set, the checks of lint.sh and the tests labelled asan-ci under the
# sanitizers have to pass too.
set -eu

case "$#:${1-}" in
0:) ;;
1:-h | 1:--help) echo "usage: sh packaging/test.sh" && exit 0 ;;
*) echo "error: usage: sh packaging/test.sh" >&2 && exit 2 ;;
esac

cd "$(dirname "$0")/.."
. packaging/setup.sh

# No display is needed (a test that wants one starts its own), and messages do not depend on the locale.
export QT_QPA_PLATFORM=offscreen LC_ALL=C.UTF-8

# shellcheck disable=SC2086,SC2154 # lists of words, from setup.sh
install_missing $build_packages $window_packages $test_packages
install_clients || say "clients: not all could be fetched; the tests that need them are skipped"

configure release
jobs=$(jobs_of release)
if [ -z "${CI-}" ]; then
    say "building the tests. After run.sh, building and running them takes about 10 minutes on two cores"
    cmake --build --preset release
    say "testing the release preset: every test"
    exec ctest --preset release --parallel "$jobs"
fi

# Builds end on one core and many tests wait, so the checks run beside them and take the time that is left.
nice -n 19 sh -ec '
    sh packaging/lint.sh
    . packaging/setup.sh
    configure asan
    say "building with the address and undefined-behaviour sanitizers"
    cmake --build --preset asan --target asan_ci' >build/checks.log 2>&1 &
checks=$!
status=0
say "building the program and the tests"
if ! cmake --build --preset release; then
    wait $checks || cat build/checks.log
    die "the build has failed; see above"
fi
say "testing the release preset: every test. The results come last"
ctest --preset release --parallel "$jobs" >build/tests.log 2>&1 || status=$?
failed=
wait $checks || failed="a check"
cat build/checks.log
if [ -z "$failed" ]; then
    say "testing with the sanitizers: the tests labelled asan-ci"
    ctest --preset asan --label-regex '^asan-ci$' --parallel "$jobs" || failed="a test under the sanitizers"
fi
cat build/tests.log
[ -z "$failed" ] || die "$failed has failed; see above"
exit $status
