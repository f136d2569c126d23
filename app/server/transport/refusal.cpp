#include "app/server/transport/refusal.h"

#include "base/json.h"

#include <algorithm>
#include <array>

namespace maqueta::app {
namespace {

constexpr std::array<std::string_view, 6> apiMethods{"GET", "HEAD",  "POST",
                                                     "PUT", "PATCH", "DELETE"};

} // namespace

bool isMethodOfTheApi(std::string_view method) {
    return std::find(apiMethods.begin(), apiMethods.end(), method) != apiMethods.end();
}

HttpResponse answerOf(const Refusal& refusal) {
    const base::Json status = {
        {"kind", "Status"},      {"apiVersion", "v1"},         {"metadata", base::Json::object()},
        {"status", "Failure"},   {"message", refusal.message}, {"reason", refusal.reason},
        {"code", refusal.status}};
    HttpResponse out;
    out.status = refusal.status;
    out.body = base::jsonText(status) + "\n";
    if (refusal.status == 401) out.headers.emplace_back("WWW-Authenticate", "Bearer");
    if (refusal.status == 405) {
        std::string all;
        for (const std::string_view method : apiMethods)
            all.append(all.empty() ? "" : ", ") += method;
        out.headers.emplace_back("Allow", std::move(all));
    }
    return out;
}

} // namespace maqueta::app
