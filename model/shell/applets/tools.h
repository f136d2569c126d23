// The tools that rows.cpp lists, grouped by the files that define them.
#pragma once

#include "shell/applets/tool.h"

namespace maqueta::shell::tools {

// text/streams.cpp, text/ends.cpp and text/grep.cpp
Started cat(), less(), tee(), cut(), tr(), rev(), uniq(), wc(), head(), tail(), grep();
// files/ls.cpp and files/changes.cpp
Started ls(), touch(), mkdir(), rmdir(), rm(), cp(), mv(), ln(), chmod(), chown(), truncate();
// system/clock.cpp and system/identity.cpp
Started sleep(), usleep();
int date(System&), env(System&), printenv(System&), hostname(System&), id(System&), whoami(System&),
    uname(System&);

// text/sed.cpp, text/order.cpp, text/numbers.cpp, text/bytes.cpp and text/diff.cpp
Started sed(), sort(), shuf(), tac(), seq(), yes(), base64(), checksum(), od(), hexdump(), dd(),
    diff(), cmp();
int expr(System&);
// awk/
Started awk();
// files/facts.cpp, files/find.cpp and files/tar.cpp
Started stat(), readlink(), realpath(), dirname(), du(), which(), find(), tar();
int basename(System&), df(System&), mount(System&), mktemp(System&), sync(System&);
// system/processes.cpp and system/runners.cpp
int ps(System&), pgrep(System&), pidof(System&), clear(System&), nohup(System&), busybox(System&);
int chroot(System&);
Started xargs(), timeout(), watch(), time();

} // namespace maqueta::shell::tools
