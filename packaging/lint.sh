#!/bin/sh
# sh packaging/lint.sh [--changed]: clang-format, clang-tidy, shellcheck, flake8 and ESLint over the sources, tests and
# scripts included, and mypy over the Python in this folder. Exits with 1 when they find anything.
#
# clang-tidy's analyzer needs about 35 seconds for each source. So it reads the ten that were changed last, for at most
# 90 seconds of processor time each, and says what it left out. With --changed it reads those of the last 100 commits, to the end.
set -eu

case "$#:${1-}" in
0:) most_analyzed=10 most_seconds=90 ;;
1:--changed) most_analyzed=100000 most_seconds=unlimited ;;
*) echo "usage: sh packaging/lint.sh [--changed]" >&2 && exit 2 ;;
esac

cd "$(dirname "$0")/.."
. packaging/setup.sh
# shellcheck disable=SC2086,SC2154 # lists of words, from setup.sh
install_missing $build_packages $lint_packages

found=0
say "shellcheck"
shellcheck -x packaging/*.sh packaging/*/*.sh .ci/run || found=1

say "flake8"
flake8 app model views resources tests packaging || found=1

say "mypy"
mypy --strict --cache-dir build/mypy packaging/*.py || found=1

say "ESLint"
linters=$PWD/build/linters
[ -x "$linters/node_modules/.bin/eslint" ] || npm_add "$linters" eslint@10.17.0 @eslint/js@10.0.1 globals@17.16.0
NODE_PATH=$linters/node_modules "$linters/node_modules/.bin/eslint" --config packaging/eslint.cjs --max-warnings 0 . || found=1

say "clang-format"
find app model views tests packaging/precompiled.h \( -name '*.cpp' -o -name '*.h' \) -exec clang-format --dry-run --Werror {} + || found=1

tidy=$(command -v clang-tidy-22)
# clang-tidy reads only the precompiled headers of its own version of clang. Boost 1.81 uses what C++23 has
# deprecated, and clang reports that. The build reports our own such calls.
clang=$(dirname "$(realpath "$tidy")")/clang++
cmake --fresh --preset tidy -DCMAKE_CXX_COMPILER="$clang" -DCMAKE_CXX_FLAGS=-Wno-deprecated-declarations

findings=build/tidy/findings.log
. packaging/compiler_memory.sh

# The sources for Windows are in no build here. They are read as one unit, which may see no header of Linux.
# Qt's headers serve every system.
say "the sources for Windows: MinGW's syntax check, and $tidy"
windows=build/tidy/windows
mkdir -p $windows
ln -sf /usr/include/nlohmann $windows
printf '#include "%s"\n' app/platform/*.cpp app/platform/windows/*.cpp app/platform/launcher/*.cpp >$windows/unit.cpp
qt=$(pkg-config --variable=includedir Qt6Core)
set -- -std=c++23 -I. -Imodel -isystem $windows -isystem "$qt" -isystem "$qt/QtCore" -DNOMINMAX -DWIN32_LEAN_AND_MEAN
x86_64-w64-mingw32-g++-posix "$@" -fsyntax-only -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Werror $windows/unit.cpp ||
    found=1
cxx=$(dirname "$(x86_64-w64-mingw32-g++-posix -print-libgcc-file-name)")/include/c++
"$tidy" --quiet $windows/unit.cpp -- "$@" --target=x86_64-w64-mingw32 -nostdinc++ -isystem "$cxx" \
    -isystem "$cxx/x86_64-w64-mingw32" -Wno-deprecated-declarations >$findings 2>build/tidy/counts.log || found=1

say "$tidy"
# What Qt's moc writes is included by the sources.
ninja -C build/tidy -t targets all | sed -n 's/^\(.*\.pch\): .*/\1/p' | xargs ninja -C build/tidy --quiet autogen
sed -n 's/^ *"file": "\(.*\)".*/\1/p' build/tidy/compile_commands.json | sort -u |
    grep -vE '/(planted|storm_planted\.dir|\.rcc|embedded|[a-z_]*_autogen)/|/cmake_pch\.' |
    xargs -d '\n' -n 1 -P 2 "$tidy" --quiet -p build/tidy >>$findings 2>>build/tidy/counts.log ||
    found=1
grep -A 8 'error: ' $findings || true

say "cognitive complexity"
if grep 'has cognitive complexity' $findings | grep -vE '\.moc:|/moc_[^/]*:' | grep -vFf packaging/complex_files.txt; then
    found=1
fi

say "$tidy's analyzer"
# The analyzer passes over files that a unit only includes, so each gets a command of its own.
cmake --preset tidy -DCMAKE_UNITY_BUILD=OFF -DCMAKE_CXX_COMPILER="$clang" >/dev/null
sh packaging/analyze.sh "$tidy" "$most_analyzed" "$most_seconds" || found=1

[ "$found" -eq 0 ] || die "the findings are above"
say "no findings"
