#!/bin/sh
# sh packaging/macos/check.sh: compiles app/platform for macOS, on Linux. It needs zig, which carries the headers of
# Apple's C library: micromamba create -n zig -c conda-forge zig. Nothing is linked, because there is no Qt for macOS here.
set -eu

cd "$(dirname "$0")/../.."
. packaging/setup.sh
has zig || die "zig is not on the PATH"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# zig lacks this header.
cat >"$work/util.h" <<'END'
#include <sys/ioctl.h>
#include <sys/types.h>
#include <termios.h>
extern "C" pid_t forkpty(int*, char*, termios*, winsize*);
END

# One unit is quicker, and the release preset compiles these files together too.
for file in app/platform/*.cpp app/platform/posix/*.cpp app/platform/macos/*.cpp; do
    echo "#include \"$file\""
done >"$work/platform.cpp"
qt=$(pkg-config --variable=includedir Qt6Core)

for target in aarch64-macos.13.0 x86_64-macos.13.0; do
    zig c++ -target $target -std=c++23 -O0 -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Werror \
        -I . -I model -isystem "$work" -isystem "$qt" -isystem "$qt/QtCore" -c -o "$work/platform.o" "$work/platform.cpp"
    say "$target: app/platform compiles"
done
