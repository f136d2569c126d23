#include "node/pod/words.h"

#include "api/codec/parts.h"
#include "base/strings.h"
#include "images/reference.h"

namespace maqueta::node {

std::string goDuration(sim::Duration d) {
    std::int64_t ms = d.ns / 1'000'000;
    if (ms == 0) return "0s";
    if (ms < 1000) return std::to_string(ms) + "ms";
    std::string out;
    const std::int64_t hours = ms / 3'600'000, minutes = ms / 60'000 % 60;
    if (hours > 0) out += std::to_string(hours) + "h";
    if (hours > 0 || minutes > 0) out += std::to_string(minutes) + "m";
    ms %= 60'000;
    out += std::to_string(ms / 1000);
    if (ms % 1000 != 0) {
        const std::string digits = std::to_string(ms % 1000);
        std::string fraction = std::string(3 - digits.size(), '0') + digits;
        while (fraction.back() == '0') fraction.pop_back();
        out += '.' + fraction;
    }
    return out + "s";
}

std::string podText(const api::Pod& pod) {
    return pod.meta.name.str() + "_" + pod.meta.ns.str() + "(" + pod.meta.uid.str() + ")";
}

std::string inQuotes(std::string_view text) {
    return std::string("\"").append(text).append("\"");
}

std::string goQuoted(const std::string& text) {
    return base::Json(text).dump(-1, ' ', false, base::Json::error_handler_t::replace);
}

std::string fullImageName(std::string_view image) {
    const images::Reference reference = images::splitReference(image);
    std::string name(image);
    if (!reference.tagged && !base::contains(image, '@')) name += ":latest";
    if (!reference.host.empty()) return name;
    return (base::contains(image, '/') ? "docker.io/" : "docker.io/library/") + name;
}

} // namespace maqueta::node
