// rows.cpp makes a table of these tools. The comments name their files.
#pragma once

#include "shell/applets/tool.h"

namespace maqueta::shell::tools {

// text/streams.cpp, text/ends.cpp and text/grep.cpp have these.
Started cat(), tee(), cut(), tr(), rev(), uniq(), wc(), head(), tail(), grep();
// files/ls.cpp and files/changes.cpp have these.
Started ls(), touch(), mkdir(), rmdir(), rm(), cp(), mv(), ln(), chmod(), chown(), truncate();
// system/clock.cpp and system/identity.cpp have these.
Started sleep(), usleep(), env();
int date(System&), printenv(System&), hostname(System&), id(System&), whoami(System&),
    uname(System&);

} // namespace maqueta::shell::tools
