#include "shell/files/file_system.h"

#include "shell/files/node.h"
#include "shell/limits.h"

namespace maqueta::shell {
namespace {

constexpr std::uint16_t setGidBit = 02000;
constexpr std::uint16_t stickyBit = 01000;
constexpr std::int64_t folderBytes = 4096;

} // namespace

Expected<Stat> FileSystem::stat(std::string_view path, Links links) const {
    const Expected<Node> node = existing(path, links);
    if (!node) return node.error;
    const auto size = static_cast<std::int64_t>(node->is(FileType::Device) ? 0 : node->size()) +
                      node->allocated();
    return Stat{*node->attributes, node->is(FileType::Directory) ? folderBytes : size};
}

Errno FileSystem::access(std::string_view path, Access wanted) const {
    const Expected<Node> node = existing(path, Links::Follow);
    if (!node) return node.error;
    if (wanted == Access::Write && isReadOnly(node->mount) && !node->is(FileType::Device))
        return Errno::ReadOnly;
    return allows(*node->attributes, wanted) ? Errno::None : Errno::Denied;
}

Expected<std::string> FileSystem::read(std::string_view path, std::size_t from,
                                       std::size_t most) const {
    const Expected<Node> node = existing(path, Links::Follow);
    if (!node) return node.error;
    if (!allows(*node->attributes, Access::Read)) return Errno::Denied;
    if (node->is(FileType::Directory)) return Errno::IsDirectory;
    if (node->allocated() > 0) return Errno::FileTooLarge;
    return node->is(FileType::Device) ? std::string() : node->content(from, most);
}

Expected<std::string> FileSystem::contentOf(std::string_view path, FileType type,
                                            Links links) const {
    const Expected<Node> node = existing(path, links);
    if (!node) return node.error;
    if (!node->is(type)) return Errno::Invalid;
    return node->content();
}

Expected<std::vector<std::string>> FileSystem::list(std::string_view path) const {
    const Expected<Node> node = existing(path, Links::Follow);
    if (!node) return node.error;
    if (!node->is(FileType::Directory)) return Errno::NotDirectory;
    if (!allows(*node->attributes, Access::Read)) return Errno::Denied;
    return namesIn(*node);
}

Expected<std::string> FileSystem::realPath(std::string_view path) const {
    const Expected<Node> node = resolve(path, Links::Follow);
    if (!node) return node.error;
    return node->path;
}

std::string FileSystem::plainPath(std::string_view path) const {
    const std::string whole = absolutePath(p_.workingDir, path.substr(0, limits::pathBytes));
    std::string_view known = whole;
    while (known != "/" && !realPath(known)) known = folderOf(known);
    return absolutePath(*realPath(known), "./" + whole.substr(known.size()));
}

std::vector<DiskUse> FileSystem::disks() const {
    const auto useOf = [&](const std::string& path, const Tree& tree, bool readOnly,
                           bool outside) -> DiskUse {
        if (tree.diskBytes() == 0)
            return {path, tree.bytes(), tree.capacity(), readOnly, outside, tree.available(room())};
        return {path,
                tree.diskBytes() - tree.freeOnDisk(),
                tree.diskBytes(),
                readOnly,
                outside,
                tree.freeOnDisk()};
    };

    std::vector<DiskUse> all{useOf("/", p_.changed, p_.readOnlyRoot, false)};
    for (const Mount& mount : p_.mounts)
        all.push_back(useOf(mount.path, treeOf(&mount), mount.readOnly, mount.outside));
    return all;
}

bool FileSystem::isReadOnly(const Mount* mount) const {
    return mount ? mount->readOnly : p_.readOnlyRoot;
}

Errno FileSystem::editTree(const Mount* mount, const auto& edit) {
    ++p_.marks.writes;
    Tree& tree = mount ? (mount->outside ? p_.outside : p_.ofPod).write(mount->volume) : p_.changed;
    const std::int64_t before = tree.countedBytes();
    const bool fits = edit(tree);
    if (p_.budget) {
        p_.budget->files += tree.countedBytes() - before;
        p_.budget->written += std::max<std::int64_t>(tree.countedBytes() - before, 0);
    }
    return fits ? Errno::None : Errno::NoSpace;
}

Errno FileSystem::store(const Node& node, File file, std::int64_t most) {
    return editTree(node.mount, [&](Tree& tree) {
        // The folders of a subPath exist as soon as something is in them.
        return node.mount && node.key() != "/"
                   ? tree.putWithFolders(node.key(), std::move(file), most)
                   : tree.put(node.key(), std::move(file), most);
    });
}

void FileSystem::drop(const Node& node) {
    editTree(node.mount, [&](Tree& tree) {
        if (node.ofImage) return tree.put(node.key(), {{FileType::Whiteout}});
        tree.erase(node.key());
        return true;
    });
}

// Making, removing and renaming change the folder, so its rights decide.
Errno FileSystem::mayChangeEntry(const Node& node) const {
    if (node.isMountPoint() || node.path == "/") return Errno::Busy;
    if (isReadOnly(node.mount)) return Errno::ReadOnly;
    const Node folder = nodeAt(std::string(folderOf(node.path)));
    if (!allows(*folder.attributes, Access::Write)) return Errno::Denied;
    const bool foreign = node.attributes && p_.user.uid != 0 &&
                         node.attributes->uid != p_.user.uid &&
                         folder.attributes->uid != p_.user.uid;
    return foreign && folder.attributes->mode & stickyBit ? Errno::NotPermitted : Errno::None;
}

Errno FileSystem::create(const Node& node, FileType type, std::uint16_t mode,
                         std::string_view content) {
    if (node.attributes) return Errno::Exists;
    if (const Errno why = mayChangeEntry(node); why != Errno::None) return why;
    File file{{type, mode, p_.user.uid, p_.user.gid, p_.now}, Bytes(content)};
    if (type != FileType::Link) file.mode = static_cast<std::uint16_t>(mode & ~p_.umask);
    // New files inherit the group of a setgid folder, which is how fsGroup reaches them.
    if (const Attributes folder = *nodeAt(std::string(folderOf(node.path))).attributes;
        folder.mode & setGidBit) {
        file.gid = folder.gid;
        if (type == FileType::Directory) file.mode |= setGidBit;
    }
    return store(node, std::move(file));
}

Errno FileSystem::change(std::string_view path, std::string_view bytes, bool truncates) {
    const Expected<Node> node = resolve(path, Links::Follow);
    if (!node) return node.error;
    if (node->is(FileType::Device)) return Errno::None;
    if (node->is(FileType::Directory) || path.ends_with('/')) return Errno::IsDirectory;
    Errno why = Errno::None;
    if (!node->attributes)
        why = create(*node, FileType::Regular, 0666, {});
    else if (isReadOnly(node->mount))
        why = Errno::ReadOnly;
    else if (!allows(*node->attributes, Access::Write))
        why = Errno::Denied;
    else if (truncates || !node->file)
        why = store(*node, truncates ? File{*node->attributes} : node->copy());
    if (why != Errno::None) return why;
    return editTree(node->mount,
                    [&](Tree& tree) { return tree.append(node->key(), bytes, p_.now, room()); });
}

Errno FileSystem::allocate(std::string_view path, std::int64_t bytes) {
    const Expected<Node> place = resolve(path, Links::Follow);
    if (!place) return place.error;
    if ((place->mount ? treeOf(place->mount) : p_.changed).diskBytes() == 0 ||
        place->is(FileType::Device))
        return Errno::Invalid;
    if (const Errno why = write(path, {}); why != Errno::None) return why;

    const Node node = *existing(path, Links::Follow);
    File file = node.copy();
    file.allocated = std::min(bytes, (node.mount ? treeOf(node.mount) : p_.changed).freeOnDisk());
    const bool fits = file.allocated == bytes;
    const Errno why = store(node, std::move(file));
    return fits ? why : Errno::NoSpace;
}

Errno FileSystem::touch(std::string_view path) {
    const Expected<Node> node = resolve(path, Links::Follow);
    if (!node || !node->is(FileType::Directory)) return append(path, {});
    if (const Errno why = access(path, Access::Write); why != Errno::None) return why;
    File folder = node->copy();
    folder.modified = p_.now;
    return store(*node, std::move(folder));
}

Errno FileSystem::makeDirectory(std::string_view path, std::uint16_t mode) {
    const Expected<Node> node = resolve(path, Links::Keep);
    return node ? create(*node, FileType::Directory, mode, {}) : node.error;
}

Errno FileSystem::makeDirectories(std::string_view path) {
    if (path.empty()) return Errno::NoEntry;
    for (std::size_t end = 0; end != std::string_view::npos;) {
        end = path.find('/', end + 1);
        const std::string_view part = path.substr(0, end);
        const Expected<Node> found = resolve(part, Links::Follow);
        if (found->is(FileType::Directory)) continue;
        if (found->attributes && end != std::string_view::npos) return Errno::NotDirectory;
        if (const Errno why = makeDirectory(part); why != Errno::None) return why;
    }
    return Errno::None;
}

Errno FileSystem::makeLink(std::string_view target, std::string_view path) {
    if (target.empty()) return Errno::NoEntry;
    const Expected<Node> node = resolve(path, Links::Keep);
    return node ? create(*node, FileType::Link, 0777, target) : node.error;
}

Errno FileSystem::remove(std::string_view path) {
    const Expected<Node> node = existing(path, Links::Keep);
    if (!node) return node.error;
    if (const Errno why = mayChangeEntry(*node); why != Errno::None) return why;
    if (node->is(FileType::Directory) && !namesIn(*node).empty()) return Errno::NotEmpty;
    drop(*node);
    return Errno::None;
}

Errno FileSystem::rename(std::string_view from, std::string_view to) {
    const Expected<Node> source = existing(from, Links::Keep);
    if (!source) return source.error;
    const Expected<Node> target = resolve(to, Links::Keep);
    if (!target) return target.error;
    if (source->path == target->path) return Errno::None;
    if (isWithin(target->path, source->path)) return Errno::Invalid;
    for (const Node* node : {&*source, &*target})
        if (const Errno why = mayChangeEntry(*node); why != Errno::None) return why;
    const bool folder = source->is(FileType::Directory);
    if (target->attributes && target->is(FileType::Directory) != folder)
        return folder ? Errno::NotDirectory : Errno::IsDirectory;
    if (target->attributes && folder && !namesIn(*target).empty()) return Errno::NotEmpty;
    return moveEntry(source->path, target->path);
}

// A file leaves before it arrives, so a full disk can still rename.
Errno FileSystem::moveEntry(const std::string& from, const std::string& to) {
    const Node source = nodeAt(from);
    if (source.isMountPoint()) return Errno::Busy;
    if (to.size() > limits::pathBytes) return Errno::NameTooLong;
    const File file = source.copy();
    const bool folder = file.type == FileType::Directory;
    const std::vector<std::string> names = folder ? namesIn(source) : std::vector<std::string>();
    const bool inPlace = source.file && source.mount == mountOver(to);
    if (!folder) drop(source);
    if (const Errno why = store(nodeAt(to), file, inPlace ? Tree::anyRoom : room());
        why != Errno::None) {
        if (!folder) store(nodeAt(from), file, Tree::anyRoom);
        return why;
    }
    for (const std::string& name : names)
        if (const Errno why = moveEntry(pathIn(from, name), pathIn(to, name)); why != Errno::None)
            return why;
    if (folder) drop(nodeAt(from));
    return Errno::None;
}

Expected<FileSystem::Node> FileSystem::owned(std::string_view path) const {
    Expected<Node> node = existing(path, Links::Follow);
    if (!node) return node;
    if (isReadOnly(node->mount)) return Errno::ReadOnly;
    if (p_.user.uid != 0 && p_.user.uid != node->attributes->uid) return Errno::NotPermitted;
    return node;
}

Errno FileSystem::setMode(std::string_view path, std::uint16_t mode) {
    const Expected<Node> node = owned(path);
    if (!node) return node.error;
    File file = node->copy();
    file.mode = mode & 07777U;
    return store(*node, std::move(file));
}

Errno FileSystem::setModified(std::string_view path, sim::Time when) {
    const Expected<Node> node = owned(path);
    if (!node) return node.error;
    File file = node->copy();
    file.modified = when;
    return store(*node, std::move(file));
}

Errno FileSystem::setOwner(std::string_view path, std::optional<std::uint32_t> uid,
                           std::optional<std::uint32_t> gid) {
    const Expected<Node> node = owned(path);
    if (!node) return node.error;
    File file = node->copy();
    const bool ownChoice =
        uid.value_or(file.uid) == file.uid && (!gid || *gid == file.gid || p_.user.isIn(*gid));
    if (p_.user.uid != 0 && !ownChoice) return Errno::NotPermitted;
    file.uid = uid.value_or(file.uid);
    file.gid = gid.value_or(file.gid);
    return store(*node, std::move(file));
}

} // namespace maqueta::shell
