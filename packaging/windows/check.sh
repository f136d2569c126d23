#!/bin/sh
# sh packaging/windows/check.sh [--program FILE]: tries under Wine the zip that windows.sh has made, and opens what that
# saved with the program for Linux. It builds that program, unless FILE is one. The files stay in build/windows/check.
set -eu

program=
case "$#:${1-}" in
0:) ;;
2:--program) program=$(realpath -e -- "$2") ;;
*) echo "error: usage: sh packaging/windows/check.sh [--program FILE]" >&2 && exit 2 ;;
esac

cd "$(dirname "$0")/../.."
. packaging/setup.sh
. packaging/windows/debian.sh

make_debian wine wine64 xvfb xauth xdotool imagemagick kubectl unzip
in_debian xvfb-run --auto-servernum --server-args='-screen 0 1366x768x24' sh packaging/windows/under_wine.sh

if [ -z "$program" ]; then
    # shellcheck disable=SC2086 # a list of words
    install_missing $build_packages
    configure core
    cmake --build --preset core --target maqueta
    program=$PWD/build/core/maqueta
fi
cd build/windows/check/*/
say "on Linux: the document goes on as it did there, and the hand-in gets the same grade"
"$program" run 'mi clúster.maqueta' --for 1m --format json | diff --ignore-matching-lines '"wall_seconds"' - later.json
"$program" lesson grade empty-a-worker 'entrega de Begoña.maqueta' --format csv | diff - grades.csv
say "all checks passed"
