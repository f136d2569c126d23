#!/bin/sh
# sh packaging/windows.sh: makes build/maqueta-VERSION-windows-x86_64.zip on Debian or Ubuntu. It needs root or sudo.
# The first run builds Qt and the other libraries, and keeps them in ~/.cache/maqueta for every later one.
set -eu

case "$#:${1-}" in
0:) ;;
1:-h | 1:--help) echo "usage: sh packaging/windows.sh" && exit 0 ;;
*) echo "error: usage: sh packaging/windows.sh" >&2 && exit 2 ;;
esac

cd "$(dirname "$0")/.."
. packaging/setup.sh
. packaging/windows/debian.sh

make_debian zip
in_debian sh packaging/windows/zip.sh
