#include "shell/applets/table.h"
#include "shell/applets/tools.h"

namespace maqueta::shell {

std::span<const Applet> toolApplets() {
    static constexpr Applet rows[] = {
        {"cat", nullptr, tools::cat},
        {"chgrp", nullptr, tools::chown},
        {"chmod", nullptr, tools::chmod},
        {"chown", nullptr, tools::chown},
        {"cp", nullptr, tools::cp},
        {"cut", nullptr, tools::cut},
        {"date", tools::date},
        {"egrep", nullptr, tools::grep},
        {"env", nullptr, tools::env},
        {"fallocate", nullptr, tools::truncate},
        {"fgrep", nullptr, tools::grep},
        {"grep", nullptr, tools::grep},
        {"groups", tools::id},
        {"head", nullptr, tools::head},
        {"hostname", tools::hostname},
        {"id", tools::id},
        {"less", nullptr, tools::cat},
        {"ln", nullptr, tools::ln},
        {"ls", nullptr, tools::ls},
        {"mkdir", nullptr, tools::mkdir},
        {"more", nullptr, tools::cat},
        {"mv", nullptr, tools::mv},
        {"printenv", tools::printenv},
        {"rev", nullptr, tools::rev},
        {"rm", nullptr, tools::rm},
        {"rmdir", nullptr, tools::rmdir},
        {"sleep", nullptr, tools::sleep},
        {"tail", nullptr, tools::tail},
        {"tee", nullptr, tools::tee},
        {"touch", nullptr, tools::touch},
        {"tr", nullptr, tools::tr},
        {"truncate", nullptr, tools::truncate},
        {"uname", tools::uname},
        {"uniq", nullptr, tools::uniq},
        {"usleep", nullptr, tools::usleep},
        {"wc", nullptr, tools::wc},
        {"whoami", tools::whoami},
    };
    return rows;
}

} // namespace maqueta::shell
