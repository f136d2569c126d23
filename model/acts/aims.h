// The written forms of where visitors go, and of what a program calls.
#pragma once

#include "base/result.h"

#include <optional>
#include <vector>

namespace maqueta::cluster {

// An address that a program calls: "db", "db:5432", "http://db.shop/path".
struct CallAim {
    std::string host;
    std::int32_t port = 0; // 0 means the Service's first port.
};
CallAim readCall(std::string_view to);
// Splits a list such as "db:5432, cart".
std::vector<std::string_view> splitCalls(std::string_view calls);

// A destination is written "service/default/web", "ingress/shop.example.com/cart",
// "name/web.default.svc.cluster.local"
struct VisitAim {
    enum class Kind : std::uint8_t { Service, Ingress, Name } kind = Kind::Service;
    std::string first;  // Namespace, host or DNS name.
    std::string second; // Service name or path.
};
std::optional<VisitAim> readAim(std::string_view to);
// A refusal lists the valid forms.
base::Status checkAim(std::string_view to);
// Returns "web" for "service/default/web", as captions say it.
std::string nameOfAim(std::string_view to);

} // namespace maqueta::cluster
