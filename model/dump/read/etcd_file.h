// `etcdctl snapshot save` writes a database of bbolt. These functions find the keys that live in
// it.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

namespace maqueta::dump::reading {

struct EtcdKey {
    std::string_view key = {};
    std::string_view value = {};
    std::uint64_t revision = 0;
};

struct EtcdFile {
    std::vector<EtcdKey> keys = {}; // They are sorted, and point into the file's bytes.
    bool isDamaged = false;
};

// bbolt's mark stands behind the header of the first page.
inline bool isEtcdFile(std::string_view bytes) {
    return bytes.size() > 20 && bytes.substr(16, 4) == "\xed\xda\x0c\xed";
}

// Returns nothing when the bytes are no such database. Whatever they are, the work is in proportion
// to their number.
std::optional<EtcdFile> readEtcdFile(std::string_view bytes);

} // namespace maqueta::dump::reading
