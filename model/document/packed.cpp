#include "document/packed.h"

#include "base/bytes/archive.h"

#include <algorithm>
#include <new>

#include <zlib.h>

namespace maqueta::document {
namespace {

// What is unpacked stays in proportion to what is there, so that no small file fills the memory:
// reading JSON takes some twenty times its length. Of documents 4 to 40 bytes become one, of
// thousands of like manifests 124.
constexpr std::size_t alwaysUnpacked = std::size_t{4} << 20;
constexpr std::size_t mostForEach = 128; // packed byte

} // namespace

std::string packed(std::string_view text) {
    // The store of a large cluster would take seconds at the best level, and gain a tenth.
    constexpr int quickLevel = 4;
    const int level = text.size() > alwaysUnpacked ? quickLevel : Z_BEST_COMPRESSION;
    uLongf size = compressBound(static_cast<uLong>(text.size()));
    std::string out(size, '\0');
    const int state = compress2(reinterpret_cast<Bytef*>(out.data()), &size,
                                reinterpret_cast<const Bytef*>(text.data()),
                                static_cast<uLong>(text.size()), level);
    if (state != Z_OK) throw std::bad_alloc(); // there is room: only zlib's own memory can lack
    out.resize(size);
    return out;
}

std::size_t mostJsonIn(std::size_t packedBytes) {
    return std::min(mostUnpacked, alwaysUnpacked + mostForEach * packedBytes);
}

std::optional<std::string> unpacked(std::string_view bytes, std::size_t most) {
    base::Decompressor stream(bytes, base::Compression::Zlib);
    std::string text = stream.readUpTo(most);
    if (stream.isDamaged() || text.size() > most) return std::nullopt;
    return text;
}

} // namespace maqueta::document
