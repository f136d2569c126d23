#!/bin/sh
# sh packaging/test.sh [--long|--package]: the same set-up as run.sh, then the tests of the release preset, without the
# slow ones. Closes with ctest's summary and exits with its status. After run.sh it needs no root: a test whose tool is
# missing skips, and is named.
#
# Where CI is set, the slow tests, the checks of lint.sh and the tests of tests/sanitized.cmake have to pass too, and
# only what tests/allowed_skips.txt lists may be skipped.
# Random tests try a quick, fixed set of seeds. With --long they try many more, and the slow tests run.
# --package tests the optimized build that goes into packages, slow tests included, without lint.sh and the sanitizers.
set -eu

preset=release
case "$#:${1-}" in
0:) if [ -n "${CI-}" ]; then tests=release; else tests=quick; fi ;;
1:--long) tests=long ;;
1:--package) preset=package tests=package ;;
1:-h | 1:--help) echo "usage: sh packaging/test.sh [--long|--package]" && exit 0 ;;
*) echo "error: usage: sh packaging/test.sh [--long|--package]" >&2 && exit 2 ;;
esac

cd "$(dirname "$0")/.."
. packaging/setup.sh
. packaging/progress.sh
. packaging/clients.sh

# No display is needed (a test that wants one starts its own), and messages do not depend on the locale.
export QT_QPA_PLATFORM=offscreen LC_ALL=C.UTF-8

# shellcheck disable=SC2086,SC2154 # lists of words, from setup.sh
install_missing $build_packages $window_packages
# shellcheck disable=SC2086,SC2154
install_optional $test_packages
install_clients

export MAQUETA_SANITIZED_TESTS="${CI:+ON}"
configure $preset
jobs=$(jobs_of $preset)
case $tests in
quick) say "the slow tests are left out, and random tests try their quick set of seeds; --long runs all" ;;
release | package) say "random tests try their quick set of seeds; --long tries all" ;;
long) say "random tests try all their seeds. Their weights are those of the quick set, so the time left is rough" ;;
esac

# Writes the skipped functions with their reasons, and the tests that were skipped as a whole.
list_skips() {
    {
        grep '^SKIP  *: ' build/$preset/Testing/Temporary/LastTest.log
        grep ' (Skipped)$' build/tests.log
    } >build/skips.log || true
}

if [ -z "${CI-}" ]; then
    say "building and running the tests, with $jobs job(s)"
    { plan_build $preset all && plan_tests "$tests"; } >build/$preset/plan.txt
    rm -f build/tests.log
    # The summary is held back, so that it follows the skips.
    summary='/% tests passed, /,$'
    with_progress $preset sh -c "cmake --build --preset $preset &&
        ctest --preset $tests --parallel $jobs --output-log build/tests.log" | sed -u "$summary d"
    [ -f build/tests.log ] || die "the build has failed; see above"

    list_skips
    sed -n 's/^SKIP  *: /skipped: /p' build/skips.log
    sed -n "$summary p" build/tests.log
    exit "$(cat build/$preset/status.txt)"
fi

# Many tests wait, and builds end on one core. The checks run beside them in the time that is left.
end_jobs_on_interrupt
{ [ $preset = package ] || nice -n 19 sh packaging/lint.sh; } >build/lint.log 2>&1 &
lint=$!
say "building the program and the tests"
plan_build $preset all >build/$preset/plan.txt
if ! with_progress $preset cmake --build --preset $preset; then
    wait
    die "the build has failed; see above"
fi
say "testing the $preset preset: every test. The results come last"
status=0
ctest --preset "$tests" --parallel "$jobs" >build/tests.log 2>&1 || status=$?
failed=
list_skips
if grep -v '^#' tests/allowed_skips.txt | grep -vFf - build/skips.log; then
    failed="the check of skipped tests"
fi
wait $lint || failed="a check of lint.sh"
cat build/lint.log build/tests.log
[ -z "$failed" ] || die "$failed has failed; see above"
exit $status
