#include "shell/files/tree.h"

#include "base/hash.h"
#include "shell/files/file_system.h"
#include "shell/limits.h"

#include <algorithm>

namespace maqueta::shell {
namespace {

// Removing a file of the image must work on a full disk, too.
std::size_t counts(const File* file) {
    return file && file->type != FileType::Whiteout ? 1 : 0;
}

std::int64_t overheadOf(std::string_view path, const File* file) {
    return counts(file) > 0 ? limits::bytesPerFile + std::ssize(path) : 0;
}

} // namespace

void Bytes::append(std::string_view more) {
    while (!more.empty()) {
        Rep& rep = rep_.write();
        const std::size_t fits = std::min(more.size(), blockBytes - rep.tail.size());
        rep.tail.append(more.substr(0, fits));
        more.remove_prefix(fits);
        if (rep.tail.size() < blockBytes) return;
        // A file of zeros or of one repeated line then takes no memory.
        const bool repeats = !rep.blocks.empty() && rep.blocks.back() == rep.tail;
        rep.blocks.push_back(repeats ? rep.blocks.back() : Text(rep.tail));
        rep.tail.clear();
    }
}

std::string Bytes::read(std::size_t from, std::size_t most) const {
    std::string content;
    while (from < size() && content.size() < most) {
        const std::size_t number = from / blockBytes;
        const std::string_view block =
            number < rep_->blocks.size() ? rep_->blocks[number].view() : rep_->tail;
        const std::string_view part = block.substr(from % blockBytes, most - content.size());
        content += part;
        from += part.size();
    }
    return content;
}

Tree::Tree() : capacity_(limits::treeBytes), overhead_(-limits::uncountedBytes) {}

void Tree::setCapacity(std::int64_t bytes) {
    capacity_ = std::clamp<std::int64_t>(bytes, 0, limits::treeBytes);
}

std::int64_t Tree::available(std::int64_t room) const {
    return std::clamp<std::int64_t>(capacity_ - bytes_, 0,
                                    countedBytes() + room - bytes_ - overhead_);
}

std::int64_t Tree::freeOnDisk() const {
    const std::int64_t system = diskBytes_ / 20; // with the images
    return std::max<std::int64_t>(diskBytes_ - system - allocated_, 0);
}

std::string Tree::largestAllocation() const {
    std::pair<std::int64_t, std::string> largest;
    for (const auto& [path, file] : files_)
        if (file.allocated > largest.first) largest = {file.allocated, path.str()};
    return largest.second;
}

bool Tree::put(std::string_view path, File file, std::int64_t room) {
    const File* old = find(path);
    const std::int64_t more = static_cast<std::int64_t>(file.content.size()) -
                              static_cast<std::int64_t>(old ? old->content.size() : 0);
    const std::size_t count = count_ + counts(&file) - counts(old);
    if ((more > 0 && bytes_ + more > capacity_) || count > limits::treeFiles) return false;
    const std::int64_t overhead = overhead_ + overheadOf(path, &file) - overheadOf(path, old);
    if (bytes_ + more + overhead > countedBytes() + room) return false;
    overhead_ = overhead;
    count_ = count;
    allocated_ += file.allocated - (old ? old->allocated : 0);
    files_.set(Text(path), std::move(file));
    bytes_ += more;
    return true;
}

bool Tree::putWithFolders(std::string_view path, File file, std::int64_t room) {
    const File folder{{FileType::Directory, 0755, 0, 0, file.modified}};
    for (std::string_view above = folderOf(path); above != "/" && !find(above);
         above = folderOf(above))
        if (!put(above, folder, room)) return false;
    return put(path, std::move(file), room);
}

bool Tree::append(std::string_view path, std::string_view more, sim::Time now, std::int64_t room) {
    const std::string_view fits = more.substr(0, static_cast<std::size_t>(available(room)));
    File& file = files_.write(Text(files_.keyOf(path)));
    file.content.append(fits);
    file.modified = now;
    bytes_ += std::ssize(fits);
    return fits.size() == more.size();
}

void Tree::erase(std::string_view path) {
    if (const File* old = find(path)) bytes_ -= static_cast<std::int64_t>(old->content.size());
    if (const File* old = find(path)) allocated_ -= old->allocated;
    count_ -= counts(find(path));
    overhead_ -= overheadOf(path, find(path));
    files_.erase(path);
}

void SharedContents::share(Tree& tree) {
    constexpr std::size_t smallest = 4096, mostRemembered = 256;
    for (const Tree::Files files = tree.files(); const auto& [path, file] : files) {
        if (file.content.size() < smallest) continue;
        const std::string content = file.content.read();
        const std::uint64_t hash = base::hashBytes(content);
        if (const Bytes* known = recent_.find(hash); known && known->read() == content) {
            tree.put(path, {static_cast<const Attributes&>(file), *known});
        } else {
            if (recent_.size() >= mostRemembered) recent_ = {};
            recent_.set(hash, file.content);
        }
    }
}

} // namespace maqueta::shell
