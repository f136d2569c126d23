#!/bin/sh
# sh packaging/screenshots.sh: makes all pictures of the README and the manual, in resources/manual/pictures. Run it on
# Debian 12, whose fonts they have. Those of the window are the scenes of tests/window/pictures, which fail when the
# window no longer looks like them. The others are exports.
set -eu

cd "$(dirname "$0")/.."
. packaging/setup.sh
. packaging/clients.sh
# shellcheck disable=SC2086,SC2154 # lists of words, from setup.sh
install_missing $build_packages $window_packages chromium graphviz imagemagick pngquant poppler-utils
install_clients
has helm || die "one picture shows a Helm chart, so put helm on the PATH"
configure release
cmake --build --preset release --target maqueta window_tests

export QT_QPA_PLATFORM=offscreen LC_ALL=C.UTF-8 PATH="$PWD/build/release:$PATH"
pictures=$PWD/resources/manual/pictures
work=$PWD/build/screenshots
rm -rf "$work"
mkdir -p "$work"

say "the window"
for test in tests/window/pictures/*_test.cpp; do
    # Each function fails on purpose when it has written its pictures.
    UPDATE_GOLDEN=1 build/release/tests/window_tests "$(basename "$test" _test.cpp)" >>"$work/window.log" 2>&1 || true
done
! grep -E '^(FAIL!|SKIP|QFATAL)' "$work/window.log" | grep -v 'was rewritten' || die "a scene has failed: see $work/window.log"

say "the exports"
sh packaging/screenshots/exports.sh "$work" "$pictures"

# The program holds the pictures, and 256 colours take a third of the room.
pngquant --force --ext .png --nofs --strip --speed 1 "$pictures"/*.png
say "the pictures are in $pictures; look at them before you commit them"
