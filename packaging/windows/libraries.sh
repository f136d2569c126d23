#!/bin/sh
# sh packaging/windows/libraries.sh: builds the libraries that the program for Windows links, from Debian's sources,
# into /opt/windows. It runs in the Debian 13 of debian.sh. A library is built again only when its line here changes.
set -eu

toolchain=$(realpath "$(dirname "$0")/mingw.cmake")
prefix=/opt/windows
mkdir -p $prefix/built $prefix/licenses $prefix/include $prefix/lib/pkgconfig

with_cmake() {
    folder=$1
    shift
    cmake -G Ninja -S "$folder" -B out --toolchain "$toolchain" --install-prefix $prefix -Wno-dev \
        -DCMAKE_BUILD_TYPE=Release -DCMAKE_C_FLAGS_RELEASE='-O2 -DNDEBUG' -DCMAKE_CXX_FLAGS_RELEASE='-O2 -DNDEBUG' \
        -DBUILD_SHARED_LIBS=OFF -DBUILD_TESTING=OFF "$@"
    cmake --build out --parallel "$(nproc)"
    cmake --install out
}

# Debian removes RE2's tables of Unicode from its source, because scripts there make them.
with_tables() {
    make REBUILD_TABLES=1 re2/perl_groups.cc re2/unicode_casefold.cc re2/unicode_groups.cc
    with_cmake "$@"
}

with_perl() {
    perl Configure mingw64 --cross-compile-prefix=x86_64-w64-mingw32ucrt- --prefix=$prefix --libdir=lib "$@"
    make -j "$(nproc)" build_libs
    make install_dev
}

# with_configure FOLDER OPTION...: builds and installs that folder of the source.
with_configure() {
    folder=$1
    shift
    # Debian's patches make the generated files look old, and make would then ask for autoconf.
    find . -exec touch -r configure {} +
    ./configure --host=x86_64-w64-mingw32ucrt --prefix=$prefix --disable-shared CFLAGS=-O2 \
        CPPFLAGS=-I$prefix/include LDFLAGS=-L$prefix/lib "$@"
    make -j "$(nproc)" -C "$folder" install
}

# by_hand LIBRARY HEADERS SOURCES: these libraries' own makefiles cannot build an archive for another system.
# shellcheck disable=SC2086 # both are patterns of files
by_hand() {
    x86_64-w64-mingw32ucrt-gcc -O2 -c -Iinclude $3
    x86_64-w64-mingw32ucrt-ar rcs "$prefix/lib/lib$1.a" ./*.o
    cp $2 $prefix/include
}

# describe PACKAGE LIBRARY [FLAGS]: pkg-config finds a library that did not describe itself.
describe() {
    printf 'Name: %s\nDescription:\nVersion: 0\nLibs: -L%s/lib -l%s\nCflags: -I%s/include %s\n' \
        "$1" $prefix "$2" $prefix "${3-}" >"$prefix/lib/pkgconfig/$1.pc"
}

# library SOURCE/SUITE COMMAND...: apt checks Debian's signatures and applies its patches.
library() {
    name=${1%/*}
    [ "$(cat "$prefix/built/$name" 2>/dev/null)" != "$*" ] || return 0
    echo "==> building $name for Windows; its log is $prefix/built/$name.log"
    work=$(mktemp -d)
    (
        cd "$work"
        apt-get source "$1"
        cd ./*/
        shift
        "$@"
        cp debian/copyright "$prefix/licenses/$name.txt"
        echo "$name $(dpkg-parsechangelog --show-field Version)" >"$prefix/built/$name.version"
    ) >"$prefix/built/$name.log" 2>&1 &
    wait $! || { tail -n 40 "$prefix/built/$name.log" >&2 && exit 1; }
    rm -rf "$work"
    echo "$*" >"$prefix/built/$name"
}

# Debian removes the headers for pen tablets from Qt's source.
library qt6-base/trixie with_cmake . -DQT_UNITY_BUILD=ON -DQT_GENERATE_SBOM=OFF -DFEATURE_tabletevent=OFF \
    -DINPUT_opengl=no -DFEATURE_pkg_config=OFF -DFEATURE_sql=OFF -DFEATURE_network=OFF -DFEATURE_dbus=OFF \
    -DFEATURE_printsupport=OFF -DFEATURE_concurrent=OFF -DFEATURE_xml=OFF -DFEATURE_jpeg=OFF \
    -DFEATURE_system_zlib=OFF
library qt6-svg/trixie with_cmake . -DQT_UNITY_BUILD=ON -DQT_GENERATE_SBOM=OFF
# Some sources of Qt Charts undefine a macro before their first include, so they are compiled one by one.
library qt6-charts/trixie with_cmake . -DQT_UNITY_BUILD=OFF -DQT_GENERATE_SBOM=OFF

# The others have the versions that the archive for Linux has, so that both programs read the same input.
library openssl/bookworm with_perl no-shared no-module no-dso no-engine no-legacy no-tests no-autoload-config
# Debian's patches of expat want XML_DTD to be a number, which its CMake file leaves empty.
library expat/bookworm with_cmake expat -DEXPAT_BUILD_TOOLS=OFF -DEXPAT_BUILD_EXAMPLES=OFF -DEXPAT_BUILD_TESTS=OFF \
    -DEXPAT_BUILD_DOCS=OFF -DEXPAT_DTD=OFF -DCMAKE_C_FLAGS=-DXML_DTD=1
library libyaml/bookworm with_cmake .
library re2/bookworm with_tables . -DRE2_BUILD_TESTING=OFF
library zlib/bookworm by_hand z 'zlib.h zconf.h' '*.c'
# xz calls _BitScanForward64 without its header.
library xz-utils/bookworm with_configure src/liblzma --disable-threads --disable-nls --disable-assembler \
    'CFLAGS=-O2 -include intrin.h'
library libzstd/bookworm with_cmake build/cmake -DZSTD_BUILD_SHARED=OFF -DZSTD_BUILD_PROGRAMS=OFF \
    -DZSTD_LEGACY_SUPPORT=OFF -DZSTD_MULTITHREAD_SUPPORT=OFF
library libarchive/bookworm with_configure . --disable-bsdtar --disable-bsdcat --disable-bsdcpio --without-openssl \
    --without-expat --without-xml2 --without-iconv --without-bz2lib --without-lz4 --without-libb2
library giflib/bookworm by_hand gif gif_lib.h '?gif_lib.c gifalloc.c gif_err.c gif_hash.c quantize.c openbsd-*.c'
library libvterm/bookworm by_hand vterm 'include/*.h' 'src/*.c'
describe yaml-0.1 yaml -DYAML_DECLARE_STATIC
describe re2 re2
describe vterm vterm

# These two are only headers. They get a place here, because the compiler must not see Linux's headers beside them.
mkdir -p $prefix/share/cmake $prefix/Boost/lib/cmake
ln -sf /usr/include/boost /usr/include/nlohmann $prefix/include
cp -Rp /usr/share/cmake/nlohmann_json $prefix/share/cmake
cp -Rp /usr/lib/*/cmake/Boost-* /usr/lib/*/cmake/boost_headers-* $prefix/Boost/lib/cmake

# These go into the program, which then also starts from inside its zip.
mkdir -p $prefix/built-in
dpkg-query --listfiles fonts-inter fonts-jetbrains-mono qt6-translations-l10n |
    grep -E '/((Inter|JetBrainsMono)-(Regular|Italic|Medium|SemiBold|Bold)\.[ot]tf|qtbase_es\.qm)$' |
    xargs cp -p -t $prefix/built-in
