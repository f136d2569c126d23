// A snapshot of the store (machines/etcd/snapshot_bytes.h) as a file on a disk. Writing is atomic,
// as of documents; only a plain file of a size that a snapshot can have is read.
#pragma once

#include "base/result.h"
#include "cluster/world.h"

#include <string>

namespace maqueta::app {

// A snapshot of the full cluster has a tenth of this size.
inline constexpr std::size_t largestSnapshotFile = std::size_t{1} << 29;

base::Status saveSnapshotFile(const cluster::ShelfSnapshot& snapshot, const std::string& path);
base::Result<cluster::ShelfSnapshot> loadSnapshotFile(const std::string& path);
// Returns the unchecked bytes, which the act LoadSnapshot takes.
base::Result<std::string> readSnapshotFile(const std::string& path);
// The two above return today's format. This one tells in which a whole file was written.
int formatOfSnapshotFile(const std::string& path);

} // namespace maqueta::app
