# shellcheck shell=sh
# Source this before a compiler or clang-tidy runs. They touch much memory, in many small pieces. Huge pages save
# time, and mimalloc saves nearly a tenth more.
export GLIBC_TUNABLES=glibc.malloc.hugetlb=1

mimalloc=/usr/lib/$(uname -m)-linux-gnu/libmimalloc.so.2
if [ -f "$mimalloc" ] && [ -z "${LD_PRELOAD-}" ]; then
    export LD_PRELOAD="$mimalloc" MIMALLOC_LARGE_OS_PAGES=1
fi
