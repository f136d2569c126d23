#!/bin/sh
# sh packaging/sanitize.sh [asan|tsan]: every test under the address and undefined-behaviour sanitizers, and the tests
# of threads under the thread sanitizer. Without an argument it does both, which takes hours on two cores.
set -eu

case "$#:${1-}" in
0:) set -- asan tsan ;;
1:asan | 1:tsan) ;;
*) echo "usage: sh packaging/sanitize.sh [asan|tsan]" >&2 && exit 2 ;;
esac

cd "$(dirname "$0")/.."
. packaging/setup.sh
. packaging/clients.sh
export QT_QPA_PLATFORM=offscreen LC_ALL=C.UTF-8

# shellcheck disable=SC2086,SC2154 # lists of words, from setup.sh
install_missing $build_packages $window_packages $test_packages
install_clients

status=0
for preset; do
    configure "$preset"
    cmake --build --preset "$preset"
    ctest --preset "$preset" --parallel "$(jobs_of "$preset")" || status=$?
done
exit $status
