#include "acts/aims.h"
#include "base/strings.h"

namespace maqueta::cluster {

std::optional<VisitAim> readAim(std::string_view to) {
    const auto [kind, rest] = base::cut(to, '/');
    if (rest.empty()) return std::nullopt;
    if (kind == "name") return VisitAim{VisitAim::Kind::Name, std::string(rest), {}};
    const auto [first, second] = std::pair<std::string, std::string>(base::cut(rest, '/'));
    if (first.empty()) return std::nullopt;
    if (kind == "ingress") return VisitAim{VisitAim::Kind::Ingress, first, "/" + second};
    if (kind != "service" || second.empty() || base::contains(second, '/')) return std::nullopt;
    return VisitAim{VisitAim::Kind::Service, first, second};
}

base::Status checkAim(std::string_view to) {
    if (readAim(to)) return {};
    return base::refusal({MAQUETA_TEXT("Refusals", "visitors cannot go to \"{where}\": write "
                                                   "service/NAMESPACE/NAME, ingress/HOST/PATH or "
                                                   "name/NAME"),
                          {{"where", std::string(to)}}});
}

std::string nameOfAim(std::string_view to) {
    const auto destination = readAim(to);
    if (!destination) return std::string(to);
    return destination->kind == VisitAim::Kind::Service ? destination->second : destination->first;
}

std::vector<std::string_view> splitCalls(std::string_view rest) {
    std::vector<std::string_view> calls;
    for (const std::string_view piece : base::split(rest, ','))
        if (const std::string_view call = base::trimmed(piece, " "); !call.empty())
            calls.push_back(call);
    return calls;
}

CallAim readCall(std::string_view to) {
    CallAim destination;
    for (const auto& [scheme, port] :
         {std::pair<std::string_view, std::int32_t>{"http://", 80}, {"https://", 443}})
        if (to.starts_with(scheme)) {
            to.remove_prefix(scheme.size());
            destination.port = port;
        }
    to = to.substr(0, to.find('/'));
    const std::size_t colon = to.rfind(':');
    destination.host = to.substr(0, colon);
    if (colon == std::string_view::npos) return destination;
    destination.port = 0;
    for (const char c : to.substr(colon + 1))
        if (base::isDigit(c) && destination.port < 100'000)
            destination.port = destination.port * 10 + (c - '0');
    return destination;
}

} // namespace maqueta::cluster
