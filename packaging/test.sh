#!/bin/sh
# sh packaging/test.sh [--long]: the same set-up as run.sh, then every test of the release preset. Closes with ctest's
# summary and exits with its status. Where CI is set, the checks of lint.sh and the tests of tests/sanitized.cmake
# have to pass too, and only what tests/allowed_skips.txt lists may be skipped.
# Random tests try a quick, fixed set of seeds, and with --long many more.
set -eu

case "$#:${1-}" in
0:) tests=release ;;
1:--long) tests=long ;;
1:-h | 1:--help) echo "usage: sh packaging/test.sh [--long]" && exit 0 ;;
*) echo "error: usage: sh packaging/test.sh [--long]" >&2 && exit 2 ;;
esac

cd "$(dirname "$0")/.."
. packaging/setup.sh
. packaging/progress.sh
. packaging/clients.sh

# No display is needed (a test that wants one starts its own), and messages do not depend on the locale.
export QT_QPA_PLATFORM=offscreen LC_ALL=C.UTF-8

# shellcheck disable=SC2086,SC2154 # lists of words, from setup.sh
install_missing $build_packages $window_packages $test_packages
install_clients || say "clients: not all could be fetched; the tests that need them are skipped"

configure release
jobs=$(jobs_of release)
if [ "$tests" = long ]; then
    say "random tests try all their seeds. Their weights are those of the quick set, so the time left is rough"
else
    say "random tests try their quick set of seeds; --long tries all"
fi
if [ -z "${CI-}" ]; then
    say "building and running every test, with $jobs job(s)"
    { plan_build release all && plan_tests "$tests"; } >build/release/plan.txt
    with_progress release sh -c "cmake --build --preset release && ctest --preset $tests --parallel $jobs"
    exit
fi

# Many tests wait, and builds end on one core. The checks run beside them in the time that is left.
end_jobs_on_interrupt
nice -n 19 sh packaging/lint.sh >build/lint.log 2>&1 &
lint=$!
say "building the program and the tests"
plan_build release all >build/release/plan.txt
if ! with_progress release cmake --build --preset release; then
    wait
    die "the build has failed; see above"
fi
say "testing the release preset: every test. The results come last"
status=0
ctest --preset "$tests" --parallel "$jobs" >build/tests.log 2>&1 || status=$?
failed=
{
    grep '^SKIP  *: ' build/release/Testing/Temporary/LastTest.log
    grep ' (Skipped)$' build/tests.log
} >build/skips.log || true
if grep -v '^#' tests/allowed_skips.txt | grep -vFf - build/skips.log; then
    failed="the check of skipped tests"
fi
wait $lint || failed="a check of lint.sh"
cat build/lint.log build/tests.log
[ -z "$failed" ] || die "$failed has failed; see above"
exit $status
