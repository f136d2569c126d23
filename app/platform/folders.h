// The folders in which the program may keep a user's files.
#pragma once

#include "base/result.h"

#include <filesystem>
#include <string>
#include <vector>

namespace maqueta::platform {

// Returns the program's folder in ~/.config, ~/Library/Application Support or %LOCALAPPDATA%. On
// Linux and macOS, $XDG_CONFIG_HOME comes first. It may not exist yet.
std::string settingsFolder();
// Makes a folder that only this user can write to, for files that go when the program ends.
base::Result<std::string> runtimeFolder();
// Returns folders that everybody can write to. They often lie on different disks.
std::vector<std::string> spareFolders();

// A new folder that only this user can enter. The destructor removes it with all that it holds.
class TemporaryFolder {
public:
    TemporaryFolder();
    ~TemporaryFolder();
    TemporaryFolder(const TemporaryFolder&) = delete;
    TemporaryFolder& operator=(const TemporaryFolder&) = delete;

    bool isValid() const { return !path_.empty(); }
    std::string filePath(const char* name) const { return (path_ / name).string(); }

private:
    std::filesystem::path path_;
};

} // namespace maqueta::platform
