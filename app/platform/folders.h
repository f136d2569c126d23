// The folders in which the program may keep a user's files.
#pragma once

#include "base/result.h"

#include <QStandardPaths>
#include <QTemporaryDir>

#include <filesystem>
#include <string>
#include <vector>

namespace maqueta::platform {

// Returns the program's folder in ~/.config, ~/Library/Preferences or %LOCALAPPDATA%. It may not
// exist yet.
inline std::string settingsFolder() {
    const QDir all(QStandardPaths::writableLocation(QStandardPaths::GenericConfigLocation));
    return QDir::toNativeSeparators(all.filePath("maqueta")).toStdString();
}

// Makes a folder that only this user can write to, for files that go when the program ends. Qt's
// RuntimeLocation is the home folder on Windows, and warns on every server without XDG_RUNTIME_DIR.
base::Result<std::string> runtimeFolder();
// Returns folders that everybody can write to. They often lie on different disks.
std::vector<std::string> spareFolders();

// A new folder that only this user can enter. The destructor removes it with all that it holds.
class TemporaryFolder {
public:
    bool isValid() const { return folder_.isValid(); }
    std::string filePath(const char* name) const {
        return QDir::toNativeSeparators(folder_.filePath(name)).toStdString();
    }

private:
    QTemporaryDir folder_{QDir::temp().filePath("maqueta-XXXXXX")};
};

} // namespace maqueta::platform
