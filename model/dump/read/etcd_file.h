// Finds the live keys in the bbolt database that `etcdctl snapshot save` writes.
//
// The newest valid meta page is used. Each page is visited once, and the walk stops after twice the
// file's size. The caller counts and reports encrypted values and protobuf of unknown kinds. It
// decodes with the field numbers of today, so an Ingress stored as v1beta1 loses its backends.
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
    std::vector<std::string> members = {};
    std::vector<EtcdKey> keys = {}; // Sorted; they point into the file's bytes.
    std::uint64_t revision = 0;     // Of the last change, which may be a deletion.
    bool isDamaged = false;
};

// bbolt's magic number follows the header of the first page.
inline bool isEtcdFile(std::string_view bytes) {
    return bytes.size() > 20 && bytes.substr(16, 4) == "\xed\xda\x0c\xed";
}

// Returns nothing if the bytes are no such database. Takes linear time on any input.
std::optional<EtcdFile> readEtcdFile(std::string_view bytes);

} // namespace maqueta::dump::reading
