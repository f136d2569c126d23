#!/bin/sh
# sh packaging/windows/zip.sh: builds the program for Windows and packs it. windows.sh runs this in its Debian.
set -eu
. packaging/setup.sh
. packaging/progress.sh
. packaging/clients.sh
umask 022

sh packaging/windows/libraries.sh
# sid changes from day to day, so testing stands in when it fails.
build_debians_kubectl() { sh packaging/windows/kubectl.sh sid || sh packaging/windows/kubectl.sh testing; }
pinned_kubectl_or build_debians_kubectl /opt/windows/kubectl windows-amd64 ||
    die "a package needs kubectl with its licences, and none could be fetched; the reasons are above"
PATH=/opt/cmake/bin:$PATH
build_program windows
cmake --build --preset windows --target maqueta_launcher

name=maqueta-$(sed -n 's/^CMAKE_PROJECT_VERSION:STATIC=//p' build/windows/CMakeCache.txt)-windows-x86_64
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
top=$work/$name
licenses=$top/doc/licenses
mkdir -p "$licenses" "$top/doc/resources"
for program in maqueta.exe maqueta.com; do
    x86_64-w64-mingw32ucrt-strip -o "$top/$program" build/windows/$program
done
# The zip has no DLL, so the program may need only those of Windows itself.
! x86_64-w64-mingw32ucrt-objdump -p "$top"/maqueta.* | grep -iE 'DLL Name: (lib|qt|zlib)' || die "Windows lacks these"
cp /opt/windows/kubectl/kubectl.exe "$top"
cp README.md CHANGELOG.md LICENSE "$top/doc"
cp -R resources/examples resources/manual "$top/doc/resources"

say "collecting the licences"
cp /opt/windows/licenses/* "$licenses"
cp -R /opt/windows/kubectl/licenses "$licenses/kubectl"
cp -RL /usr/share/common-licenses "$licenses"
# These are compiled into the program as Debian's packages have them.
set -- fonts-inter fonts-jetbrains-mono qt6-translations-l10n nlohmann-json3-dev gcc-mingw-w64-base mingw-w64-common \
    "$(dpkg-query --search /usr/include/boost/beast.hpp | cut -d : -f 1)"
for package; do cp "/usr/share/doc/$package/copyright" "$licenses/$package.txt"; done
{
    echo "The folder kubectl has the licences and the origin of kubectl.exe."
    echo "The other programs hold the libraries and fonts below. This folder has the licence of each; the texts that they refer"
    echo "to are in common-licenses. Debian keeps their sources under these names and versions:"
    echo
    # shellcheck disable=SC2016 # dpkg-query fills it in
    dpkg-query --show --showformat='${source:Package} ${source:Version}\n' "$@" |
        sort -u - /opt/windows/built/*.version
} >"$licenses/README.txt"

archive=$PWD/build/$name.zip
rm -f "$archive"
(cd "$work" && zip -qr9X "$archive" "$name")
say "build/$name.zip: $(($(wc -c <"$archive") / 1000000)) MB"
