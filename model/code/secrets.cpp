#include "code/secrets.h"

#include "api/codec/codec.h"
#include "api/codec/parts.h"
#include "base/bytes/base64.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::code {

bool isSecret(const base::Json& manifest) {
    return api::codec::at(manifest, "kind") == api::info(api::Kind::Secret).name;
}

base::Json withMaskedValues(base::Json manifest) {
    if (!isSecret(manifest)) return manifest;

    for (const char* member : {"data", "stringData"})
        if (manifest.contains(member))
            for (base::Json& value : manifest[member]) value = mask;
    return manifest;
}

std::string withMaskedValues(std::string text, const api::ClusterView& cluster) {
    constexpr std::size_t shortest = 3;
    std::vector<std::string> values;
    for (const api::Object* secret : cluster.all(api::Kind::Secret)) {
        const base::Json stored = api::encode(*secret, 0);
        for (const base::Json& value : api::codec::at(stored, "data")) {
            const std::string encoded = value.is_string() ? value.get<std::string>() : "";
            const std::string plain = base::decodeBase64(encoded).value_or("");
            values.push_back(encoded);
            for (const std::string_view line : base::wordsOf(plain, "\r\n"))
                values.emplace_back(line);
        }
    }

    // One value may be a part of another.
    std::ranges::stable_sort(values, std::greater(), &std::string::size);
    for (const std::string& value : values)
        if (value.size() >= shortest) text = base::replaced(text, value, mask);
    return text;
}

// A quoted value may have spaces, so all that follows the first one goes.
std::string withoutNewSecret(std::string_view line) {
    const std::size_t secret = line.find(" secret");
    if (secret == line.npos) return std::string(line);

    std::size_t value = line.npos;
    if (const std::size_t literal = line.find("--from-literal", secret); literal != line.npos)
        value = line.find('=', literal + std::string_view("--from-literal=").size());
    for (const std::string_view flag : {"--docker-password", " -p", "--patch"})
        if (const std::size_t at = line.find(flag, secret); at != line.npos)
            value = std::min(value, at + flag.size());
    return value >= line.size() ? std::string(line) : std::string(line.substr(0, value + 1)) + mask;
}

} // namespace maqueta::code
