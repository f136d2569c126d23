// Compression of embedded data (RFC 1950): documents in pictures, save points in documents.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace maqueta::document {

std::string packed(std::string_view text);

inline constexpr std::size_t mostUnpacked = std::size_t{512} << 20;
// How much JSON may come out of so many packed bytes.
std::size_t mostJsonIn(std::size_t packedBytes);

// Nullopt when the bytes are damaged, or would unpack to more than `most`.
std::optional<std::string> unpacked(std::string_view bytes, std::size_t most);
inline std::optional<std::string> unpacked(std::string_view bytes) {
    return unpacked(bytes, mostJsonIn(bytes.size()));
}

} // namespace maqueta::document
