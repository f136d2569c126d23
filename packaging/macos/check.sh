#!/bin/sh
# sh packaging/macos/check.sh: compiles and links app/platform for macOS, on any system. It needs zig, which carries the
# headers of Apple's C library and the list of its symbols: micromamba create -n zig -c conda-forge zig. Nothing is run.
# The first time takes minutes, in which zig builds its libc++.
set -eu

cd "$(dirname "$0")/../.."
. packaging/setup.sh
has zig || die "zig is not on the PATH"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# zig lacks this header, and the list of the symbols of Objective-C's runtime.
cat >"$work/util.h" <<'END'
#include <sys/ioctl.h>
#include <sys/types.h>
#include <termios.h>
extern "C" pid_t forkpty(int*, char*, termios*, winsize*);
END
echo 'void objc_msgSend(void) {} void objc_getClass(void) {} void sel_registerName(void) {}' >"$work/objc.c"

# One unit is quicker, and the release preset compiles these files together too.
for file in app/platform/*.cpp app/platform/posix/*.cpp app/platform/macos/*.cpp model/base/result.cpp; do
    echo "#include \"$file\""
done >"$work/platform.cpp"
echo 'int main() {}' >>"$work/platform.cpp"

for target in aarch64-macos.13.0 x86_64-macos.13.0; do
    zig c++ -target $target -std=c++20 -O0 -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Werror \
        -I . -I model -isystem "$work" -c -o "$work/platform.o" "$work/platform.cpp"
    zig c++ -target $target -rdynamic -o "$work/platform" "$work/platform.o" "$work/objc.c"
    say "$target: app/platform compiles and links"
done
