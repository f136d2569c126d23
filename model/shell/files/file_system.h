// A FileSystem shows one process its files: the image, what the container has changed, and the
// mounts. It follows links and checks rights. It owns nothing and lives for one step.
//
// An open file is remembered by its path. So every write appends, and what is written to a removed
// or renamed file is lost. There are no hard links.
#pragma once

#include "base/strings.h"
#include "shell/budget.h"
#include "shell/errno.h"
#include "shell/files/tree.h"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>

namespace maqueta::shell {

struct User {
    std::uint32_t uid = 0;
    std::uint32_t gid = 0;
    std::vector<std::uint32_t> groups = {}; // supplementary, such as fsGroup

    bool isIn(std::uint32_t group) const { return group == gid || base::isAmong(group, groups); }
};

inline const User rootUser;

// An image's files never change, so all containers and threads share them.
struct ImageFile : Attributes {
    std::string content = {};
};
using ImageFiles = std::map<std::string, ImageFile, std::less<>>; // Every folder has an entry.

struct Mount {
    std::string path; // absolute
    Text volume;
    std::string subPath = {}; // within the volume, such as "/conf/app.ini"; may be empty
    bool readOnly = false;
    bool outside = false; // The volume outlives the pod, as that of a claim does.
};

struct Stat : Attributes {
    std::int64_t size = 0;
};

enum class Access : std::uint8_t { Execute = 1, Write = 2, Read = 4 };
enum class Links : bool { Keep, Follow };

struct DiskUse {
    std::string mountPoint;
    std::int64_t used = 0;
    std::int64_t capacity = 0;
    bool readOnly = false;
    bool outside = false;
    std::int64_t available = 0;
};

// Joins the two, and removes "." and ".." without a look at any file.
std::string absolutePath(std::string_view folder, std::string_view path);
std::string pathIn(std::string_view folder, std::string_view name);
bool isWithin(std::string_view path, std::string_view folder); // A folder is within itself.
std::string_view baseName(std::string_view path);
std::string_view folderOf(std::string_view path);

class FileSystem {
public:
    struct Marks {
        std::uint64_t writes = 0;
        bool sawOutside = false;
        Text missedIn = {}; // the volume in which a lookup failed
    };
    struct Parts {
        const ImageFiles& image;
        Tree& changed;
        const std::vector<Mount>& mounts;
        Volumes& ofPod;
        Volumes& outside;
        const User& user;
        std::string_view workingDir;
        sim::Time now;
        Marks& marks;
        bool readOnlyRoot = false;
        std::uint16_t umask = 022;
        Budget* budget = nullptr;
    };
    explicit FileSystem(const Parts& parts) : p_(parts) {}

    // Paths may be relative to the working folder.
    Expected<Stat> stat(std::string_view path, Links links = Links::Follow) const;
    Errno access(std::string_view path, Access wanted) const;
    Expected<std::string> read(std::string_view path, std::size_t from = 0,
                               std::size_t most = std::string::npos) const;
    // Returns the names in order, without "." and "..".
    Expected<std::vector<std::string>> list(std::string_view path) const;
    Expected<std::string> readLink(std::string_view path) const {
        return contentOf(path, FileType::Link, Links::Keep);
    }
    // Only a descriptor reaches a device. read() finds it empty, and what write() gives it is lost.
    Expected<std::string> deviceAt(std::string_view path) const {
        return contentOf(path, FileType::Device, Links::Follow);
    }
    // The last name need not exist.
    Expected<std::string> realPath(std::string_view path) const;
    std::string plainPath(std::string_view path) const; // follows links as far as they lead
    std::vector<DiskUse> disks() const;

    // Both create a missing file. Content that does not fit fills the disk.
    Errno write(std::string_view path, std::string_view content) {
        return change(path, content, true);
    }
    Errno append(std::string_view path, std::string_view more) { return change(path, more, false); }
    // Makes a file of any size on a machine's disk, or as large as fits. Elsewhere it returns
    // Errno::Invalid. See File::allocated.
    Errno allocate(std::string_view path, std::int64_t bytes);
    Errno touch(std::string_view path);
    Errno makeDirectory(std::string_view path, std::uint16_t mode = 0777);
    Errno makeDirectories(std::string_view path); // like `mkdir -p`
    Errno makeLink(std::string_view target, std::string_view path);
    Errno remove(std::string_view path);                      // a file, a link or an empty folder
    Errno rename(std::string_view from, std::string_view to); // also across mounts
    Errno setMode(std::string_view path, std::uint16_t mode);
    Errno setModified(std::string_view path, sim::Time when);
    Errno setOwner(std::string_view path, std::optional<std::uint32_t> uid,
                   std::optional<std::uint32_t> gid);

private:
    struct Node;
    // Defined in paths.cpp.
    const Mount* mountOver(std::string_view path) const;
    const Tree& treeOf(const Mount* mount) const;
    Node nodeAt(std::string path) const;
    Errno checkSearchable(const Node& folder) const;
    Expected<Node> resolve(std::string_view path, Links links) const;
    Expected<Node> existing(std::string_view path, Links links) const;
    std::vector<std::string> namesIn(const Node& folder) const;
    bool allows(const Attributes& file, Access wanted) const;

    Expected<std::string> contentOf(std::string_view path, FileType type, Links links) const;
    bool isReadOnly(const Mount* mount) const;
    std::int64_t room() const { return p_.budget ? p_.budget->roomForFiles() : Tree::anyRoom; }
    // Calls edit(Tree&), which returns whether all has fitted, and counts the change.
    Errno editTree(const Mount* mount, const auto& edit);
    Errno change(std::string_view path, std::string_view bytes, bool truncates);
    Expected<Node> owned(std::string_view path) const; // The user may change its attributes.
    Errno mayChangeEntry(const Node& node) const;
    Errno create(const Node& node, FileType type, std::uint16_t mode, std::string_view content);
    Errno store(const Node& node, File file) { return store(node, std::move(file), room()); }
    Errno store(const Node& node, File file, std::int64_t most);
    Errno moveEntry(const std::string& from, const std::string& to);
    void drop(const Node& node);

    Parts p_;
};

} // namespace maqueta::shell
