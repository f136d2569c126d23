#include "api/kinds/event.h"

#include <algorithm>
#include <array>
#include <cstdio>

namespace maqueta::api {

Text EventNames::next(const Text& object, sim::Time now) {
    constexpr unsigned long long powerOnUnixNs = 1'767'225'600'000'000'000ULL;
    lastNs_ = std::max(lastNs_ + 1, now.ns);

    char suffix[20];
    std::snprintf(suffix, sizeof suffix, ".%016llx",
                  static_cast<unsigned long long>(lastNs_) + powerOnUnixNs);
    return object + std::string_view(suffix);
}

Text eventWord(std::string_view word) {
    static const std::array known{Text::constant("Pod"),
                                  Text::constant("v1"),
                                  Text::constant("Normal"),
                                  Text::constant("Warning"),
                                  Text::constant("Pulled"),
                                  Text::constant("Created"),
                                  Text::constant("Started"),
                                  Text::constant("Pulling"),
                                  Text::constant("Scheduled"),
                                  Text::constant("Binding"),
                                  Text::constant("Killing"),
                                  Text::constant("default-scheduler"),
                                  Text::constant("ReplicaSet"),
                                  Text::constant("apps/v1"),
                                  Text::constant("SuccessfulCreate"),
                                  Text::constant("Node"),
                                  Text::constant("Deployment")};
    for (const Text& one : known)
        if (one == word) return one;
    return Text(word);
}

} // namespace maqueta::api
