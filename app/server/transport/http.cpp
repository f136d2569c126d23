#include "app/server/transport/http.h"

#include <algorithm>

namespace maqueta::app {
namespace {

char lower(char c) {
    return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
}

} // namespace

const std::string* headerOf(const Headers& headers, std::string_view name) {
    for (const auto& [key, value] : headers)
        if (std::equal(key.begin(), key.end(), name.begin(), name.end(),
                       [](char a, char b) { return lower(a) == lower(b); }))
            return &value;
    return nullptr;
}

std::string headerText(const HttpRequest& request, std::string_view name) {
    const std::string* found = headerOf(request.headers, name);
    return found ? *found : std::string();
}

} // namespace maqueta::app
