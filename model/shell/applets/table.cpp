#include "shell/applets/table.h"

#include <algorithm>

namespace maqueta::shell {

const std::vector<Applet>& allApplets() {
    static const std::vector<Applet> all = [] {
        std::vector<Applet> rows;
        for (const std::span<const Applet> part : {shellApplets(), toolApplets(), networkApplets()})
            rows.insert(rows.end(), part.begin(), part.end());
        std::ranges::sort(rows, {}, &Applet::name);
        return rows;
    }();
    return all;
}

const Applet* findApplet(std::string_view name) {
    const std::vector<Applet>& all = allApplets();
    const auto found = std::ranges::lower_bound(all, name, {}, &Applet::name);
    return found != all.end() && found->name == name ? &*found : nullptr;
}

} // namespace maqueta::shell
