#!/bin/sh
# sh packaging/screenshots.sh: makes the README's pictures in resources/screenshots from the window as it is. The test
# window/pictures stages the same scenes, and fails when the window no longer looks like them. Only own-cluster.png is
# taken by hand: import what `maqueta bench --dump 120,2500` prints, and click the switch of zone b.
set -eu

cd "$(dirname "$0")/.."
. packaging/setup.sh
# shellcheck disable=SC2086,SC2154 # lists of words, from setup.sh
install_missing $build_packages $window_packages
configure release
cmake --build --preset release --target window_tests

# The test fails on purpose for each picture that it writes.
written=$(UPDATE_GOLDEN=1 QT_QPA_PLATFORM=offscreen LC_ALL=C.UTF-8 \
    build/release/tests/window_tests pictures theReadmeShowsTheWindowAsItIs | grep -c 'was rewritten') ||
    die "no picture was written"
say "$written pictures are in resources/screenshots; look at them before you commit them"
