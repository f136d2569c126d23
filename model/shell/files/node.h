// A node is what a FileSystem has found at a path. Valid until the next change.
#pragma once

#include "shell/files/file_system.h"

namespace maqueta::shell {

struct FileSystem::Node {
    std::string path; // absolute, with links resolved
    const Mount* mount = nullptr;
    std::string inTree = {}; // the path within the mount's volume
    const File* file = nullptr;
    const ImageFile* ofImage = nullptr;        // hidden by `file`
    std::optional<Attributes> attributes = {}; // absent if the path does not exist

    const std::string& key() const { return mount ? inTree : path; }
    bool is(FileType type) const { return attributes && attributes->type == type; }
    bool isMountPoint() const { return mount && mount->path == path; }
    std::size_t size() const {
        return file ? file->content.size() : ofImage ? ofImage->content.size() : 0;
    }
    std::string content(std::size_t from = 0, std::size_t most = std::string::npos) const {
        if (from >= size()) return {};
        return file ? file->content.read(from, most) : ofImage->content.substr(from, most);
    }
    // A file of the image is copied up before it is changed.
    File copy() const {
        return {*attributes, file ? file->content : Bytes(content()), allocated()};
    }
    std::int64_t allocated() const { return file ? file->allocated : 0; }
};

} // namespace maqueta::shell
