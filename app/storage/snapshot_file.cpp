#include "app/storage/snapshot_file.h"

#include "app/platform/files.h"
#include "document/migrations.h"
#include "dump/read/etcd_file.h"
#include "machines/etcd/snapshot_bytes.h"

#include <fstream>

namespace maqueta::app {

base::Status saveSnapshotFile(const cluster::ShelfSnapshot& snapshot, const std::string& path) {
    return platform::replaceFile(path, cluster::packSnapshot(snapshot));
}

base::Result<std::string> readSnapshotFile(const std::string& path) {
    auto bytes = platform::readPlainFile(path, largestSnapshotFile);
    if (bytes) document::upgradeSnapshot(*bytes);
    if (!bytes || !dump::reading::isEtcdFile(*bytes)) return bytes;
    return base::refusal(
        {MAQUETA_TEXT("Refusals", "is a snapshot of a real etcd, not one of Maqueta's. It opens as "
                                  "a cluster of its own: maqueta import {file} --out FILE"),
         {{"file", path}}},
        path);
}

base::Result<cluster::ShelfSnapshot> loadSnapshotFile(const std::string& path) {
    const auto bytes = readSnapshotFile(path);
    if (!bytes) return bytes.error();
    return cluster::unpackSnapshot(*bytes, path);
}

int formatOfSnapshotFile(const std::string& path) {
    std::string word;
    int format = 0;
    std::ifstream(path) >> word >> word >> format;
    return format;
}

} // namespace maqueta::app
