// The session keeps this for the window's shells and its tree of files, on its own thread.
#pragma once

#include "app/session/containers/container_shell.h"
#include "views/files/file_facts.h"

namespace maqueta::app {

struct ContainerDesk {
    std::map<QString, ContainerShell> shells;
    views::FilesWish filesWish;
    std::optional<views::FileFacts> files; // The window was told these.
    // The world had this many events and acts when the files were read.
    std::pair<std::uint64_t, std::size_t> filesAt;

    // The cluster or the language is another one, so all is read anew.
    void forget() {
        for (auto& each : shells) each.second.forget();
        files.reset();
    }
};

} // namespace maqueta::app
