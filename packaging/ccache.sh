#!/bin/sh
# The presets start the compiler through this script, which sets ccache up for precompiled headers.

# While a header is precompiled again, the preprocessor would read the old result. ccache would then see no change.
for argument; do
    case $argument in *.gch) rm -f "$argument" ;; esac
done

# shellcheck source=packaging/compiler_memory.sh
. "${0%/*}/compiler_memory.sh"

# Without this sloppiness ccache refuses every call that uses a precompiled header. In depend mode it does not run the
# preprocessor before each compilation that it has not seen. Unity files hold absolute paths, so a second checkout
# compiles most sources again.
# ccache ignores the locale, which test.sh and bundle.sh set: it changes only the compiler's messages.
CCACHE_DEPEND=1 CCACHE_SLOPPINESS=pch_defines,time_macros,locale CCACHE_BASEDIR=${0%/packaging/*} exec ccache "$@"
