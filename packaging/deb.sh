#!/bin/sh
# sh packaging/deb.sh: builds the program and makes a package for Debian of it, build/maqueta_VERSION_ARCH.deb.
set -eu

cd "$(dirname "$0")/.."
. packaging/setup.sh
. packaging/progress.sh
. packaging/clients.sh

# shellcheck disable=SC2086,SC2154 # lists of words, from setup.sh
install_missing $build_packages dpkg-dev file debian-archive-keyring
fetch_kubectl || die "a package needs kubectl with its licences, and none could be fetched; the reasons are above"
build_program package
cpack --config build/package/CPackConfig.cmake -B build
rm -rf build/_CPack_Packages
