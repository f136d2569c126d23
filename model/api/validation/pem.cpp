#include "api/validation/pem.h"

#include "base/bytes/base64.h"

namespace maqueta::api {
namespace {

// Returns the contents of the DER values that stand one after the other, or none when one is cut.
std::vector<std::string_view> derValues(std::string_view bytes) {
    std::vector<std::string_view> values;
    while (!bytes.empty()) {
        if (bytes.size() < 2) return {};
        std::size_t length = static_cast<unsigned char>(bytes[1]), header = 2;
        if (length > 127) {
            header += length - 128;
            if (header > 5 || header > bytes.size()) return {};
            length = 0;
            for (const char c : bytes.substr(2, header - 2))
                length = length << 8 | static_cast<unsigned char>(c);
        }
        if (length > bytes.size() - header) return {};
        values.push_back(bytes.substr(header, length));
        bytes.remove_prefix(header + length);
    }
    return values;
}

} // namespace

std::vector<PemBlock> pemBlocks(std::string_view text) {
    constexpr std::string_view begin = "-----BEGIN ", dashes = "-----";
    std::vector<PemBlock> blocks;
    for (std::size_t at = text.find(begin); at != std::string_view::npos; at = text.find(begin)) {
        text.remove_prefix(at + begin.size());
        const std::string type(text.substr(0, text.find(dashes)));
        const std::size_t first = type.size() + dashes.size();
        const std::size_t end = text.find("-----END " + type + "-----", first);
        if (end == std::string_view::npos) break;
        if (auto content = base::decodeBase64(text.substr(first, end - first)))
            blocks.push_back({type, *std::move(content)});
    }
    return blocks;
}

std::optional<std::vector<std::string>> organizationsOfRequest(std::string_view der) {
    const auto whole = derValues(der);
    if (whole.size() != 1) return std::nullopt;
    const auto signedParts = derValues(whole[0]); // the request, the algorithm, the signature
    if (signedParts.size() != 3) return std::nullopt;
    const auto request = derValues(signedParts[0]); // the version, the subject, the key
    if (request.size() < 3) return std::nullopt;
    std::vector<std::string> organizations;
    for (const std::string_view set : derValues(request[1]))
        for (const std::string_view attribute : derValues(set))
            if (const auto pair = derValues(attribute);
                pair.size() == 2 && pair[0] == "\x55\x04\x0a")
                organizations.emplace_back(pair[1]);
    return organizations;
}

} // namespace maqueta::api
