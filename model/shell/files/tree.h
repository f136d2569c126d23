// A tree holds the files of one volume, or those that a container has changed. It is a value whose
// copies share their content. It knows no links, mounts or rights; FileSystem does.
#pragma once

#include "base/text.h"
#include "sim/cow.h"
#include "sim/persistent_map.h"
#include "sim/time.h"

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace maqueta::shell {

using base::Text;

// A file's content lies in blocks, so a copy that appends does not repeat what was there.
class Bytes {
public:
    Bytes() = default;
    explicit Bytes(std::string_view content) { append(content); }

    std::size_t size() const { return rep_->blocks.size() * blockBytes + rep_->tail.size(); }
    void append(std::string_view more);
    std::string read(std::size_t from = 0, std::size_t most = std::string::npos) const;

private:
    static constexpr std::size_t blockBytes = 4096;
    struct Rep {
        std::vector<Text> blocks;
        std::string tail;
    };
    sim::Cow<Rep> rep_;
};

// A device is null, zero, urandom, stdin, stdout or stderr.
// A whiteout hides a file of the image that the container has removed.
enum class FileType : std::uint8_t { Regular, Directory, Link, Device, Whiteout };

struct Attributes {
    FileType type = FileType::Regular;
    std::uint16_t mode = 0644;
    std::uint32_t uid = 0;
    std::uint32_t gid = 0;
    sim::Time modified = {};

    friend bool operator==(const Attributes&, const Attributes&) = default;
};

struct File : Attributes {
    Bytes content = {}; // A link has its target here, and a device its name.
    // So many more bytes are taken on a machine's disk. They are not kept, and cannot be read.
    std::int64_t allocated = 0;
};

// Paths are absolute and plain: "/", "/a/b". A tree without "/" has a root that anybody may write.
class Tree {
public:
    using Files = sim::PersistentMap<Text, File>;

    Tree();

    const File* find(std::string_view path) const { return files_.find(path); }
    const Files& files() const { return files_; }
    std::int64_t bytes() const { return bytes_; }
    std::int64_t capacity() const { return capacity_; }
    // Capped at limits::treeBytes.
    void setCapacity(std::int64_t bytes);

    // A machine's tree lies on a disk, which is far larger than all that the model keeps of it.
    std::int64_t diskBytes() const { return diskBytes_; } // 0 for any other tree
    void setDiskBytes(std::int64_t bytes) { diskBytes_ = bytes; }
    std::int64_t freeOnDisk() const;
    std::string largestAllocation() const; // Its path, or an empty text.

    // What it takes of the cluster's budget.
    std::int64_t countedBytes() const { return std::max<std::int64_t>(bytes_ + overhead_, 0); }
    void leaveUncounted() { overhead_ = -bytes_; } // all that it holds now
    // How much content fits, if countedBytes() may grow by `room`.
    std::int64_t available(std::int64_t room) const;

    // Each returns false when the tree is full, or countedBytes() would grow by more than `room`.
    static constexpr std::int64_t anyRoom = INT32_MAX;
    bool put(std::string_view path, File file, std::int64_t room = anyRoom);
    // The path must not be "/".
    bool putWithFolders(std::string_view path, File file, std::int64_t room = anyRoom);
    // The file exists.
    bool append(std::string_view path, std::string_view more, sim::Time now,
                std::int64_t room = anyRoom);
    void erase(std::string_view path);

private:
    Files files_;
    std::size_t count_ = 0;
    std::int64_t bytes_ = 0;
    std::int64_t capacity_;
    std::int64_t diskBytes_ = 0, allocated_ = 0;
    std::int64_t overhead_; // of its entries, less the bytes that are not counted
};

// Volumes are found by a name that their owner chooses.
using Volumes = sim::PersistentMap<Text, Tree>;

// Lets the many pods that mount one ConfigMap or Secret hold its large files once.
class SharedContents {
public:
    void share(Tree& tree);

private:
    sim::PersistentMap<std::uint64_t, Bytes> recent_; // by hash
};

} // namespace maqueta::shell
