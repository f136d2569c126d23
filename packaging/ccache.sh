#!/bin/sh
# The presets start the compiler through this script, which sets ccache up for precompiled headers.

# While a header is precompiled again, the preprocessor would read the old result. ccache would then see no change.
for argument; do
    case $argument in *.gch) rm -f "$argument" ;; esac
done

# Without this sloppiness ccache refuses every call that uses a precompiled header. With paths that are relative to the
# checkout, a second checkout finds what the first one has compiled.
CCACHE_SLOPPINESS=pch_defines,time_macros CCACHE_BASEDIR=${0%/packaging/*} exec ccache "$@"
