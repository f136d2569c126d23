#!/bin/sh
# sh packaging/clang.sh: tries on Linux what a Mac builds with: clang, libc++ and the Qt of environment.yml, all from conda-forge.
# The fixed runs and the lessons must end with the fingerprints that g++ gave them, so that a hand-in replays anywhere,
# and every other unit must pass a syntax check. It needs Debian 12 and micromamba, but no root.
set -eu

cd "$(dirname "$0")/.."
. packaging/setup.sh
has micromamba || die "micromamba is not installed"
export LC_ALL=C.UTF-8
root=$PWD
tools=$root/build/libcxx-tools
jobs=${CMAKE_BUILD_PARALLEL_LEVEL:-$(nproc)}

# Libraries for Linux are built with libstdc++, and these two have its strings in their interface. So RE2 is compiled
# again, from Debian 12's source, and so are Qt's conversions of strings.
rebuild_for_libcxx() (
    work=$(mktemp -d)
    trap 'rm -rf "$work"' EXIT
    cd "$work"
    own_apt deb-src bookworm
    apt-get -c apt.conf -qq source --download-only re2
    tar -xf re2_*.orig.tar.* --strip-components=1
    # Debian's source lacks the generated tables of Unicode. They are plain data, so Debian's build of them will do.
    own_apt deb bookworm
    apt-get -c apt.conf -qq download libre2-dev
    dpkg-deb --extract libre2-dev_*.deb built
    ar x built/usr/lib/*/libre2.a perl_groups.o unicode_casefold.o unicode_groups.o
    clang++ -stdlib=libc++ -fPIC -DNDEBUG -w -I. -c re2/*.cc util/rune.cc util/strutil.cc
    ar rcs "$tools/lib/libre2.a" ./*.o
    install -D -m 644 -t "$tools/include/re2" re2/re2.h re2/stringpiece.h
    clang++ -stdlib=libc++ -fPIC -I"$tools/include/qt6" -c "$root/packaging/clang/qt_strings.cpp"
    ar rcs "$tools/lib/libqt_strings.a" qt_strings.o
    printf 'Name: re2\nDescription: RE2\nVersion: 0\nLibs: -L%s -lre2\n' "$tools/lib" >"$tools/lib/pkgconfig/re2.pc"
)

PATH=$tools/bin:$PATH
if [ ! -f "$tools/lib/pkgconfig/re2.pc" ]; then
    say "fetching clang, libc++ and the libraries"
    sed -n 's/^  - \([^:]*\)$/\1/p' packaging/environment.yml | grep -vx re2 |
        xargs --delimiter='\n' micromamba create --quiet --yes --prefix "$tools" --channel conda-forge clangxx libcxx-devel binutils
    say "compiling RE2 with libc++"
    rebuild_for_libcxx
fi

cmake --preset libcxx -DCMAKE_CXX_STANDARD_LIBRARIES="$tools/lib/libqt_strings.a"
cd build/libcxx
say "building the model"
ninja -j "$jobs" history_tests lessons_tests
say "comparing the fingerprints"
ctest --tests-regex '^(history/fixed_runs|lessons/lessons)$' --no-tests=error --output-on-failure --parallel "$jobs"

say "checking the syntax of every other unit"
# What Qt's moc writes is included by the sources.
ninja --quiet mocs
ninja -t commands history_tests lessons_tests >built.txt
ninja -t commands | grep -vxFf built.txt | grep -vE ' -c .*/(\.qt/rcc|\.rcc|[a-z_]*_autogen)/' |
    sed -n 's/.*\/ccache\.sh"\{0,1\} \(.*\) -MD .* -c /\1 -Werror -fsyntax-only /p' >unbuilt.txt
[ -s unbuilt.txt ] || die "no unit was found"
xargs --arg-file=unbuilt.txt --delimiter='\n' -n 1 -P "$jobs" sh -c || die "the findings are above"
say "the fingerprints are the same, and $(wc -l <unbuilt.txt) more units pass"
