#include "app/storage/snapshot_file.h"

#include "app/platform/files.h"
#include "cluster/etcd/snapshot_bytes.h"

namespace maqueta::app {

base::Status saveSnapshotFile(const cluster::ShelfSnapshot& snapshot, const std::string& path) {
    return platform::replaceFile(path, cluster::packSnapshot(snapshot));
}

base::Result<std::string> readSnapshotFile(const std::string& path) {
    return platform::readPlainFile(path, largestSnapshotFile);
}

base::Result<cluster::ShelfSnapshot> loadSnapshotFile(const std::string& path) {
    const auto bytes = readSnapshotFile(path);
    if (!bytes) return bytes.error();
    return cluster::unpackSnapshot(*bytes, path);
}

} // namespace maqueta::app
