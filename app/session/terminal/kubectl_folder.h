// The temporary folder of one run of kubectl, which may hold the values of Secrets. It is locked
// while it is in use, so that a later start can remove what a crash or a power cut has left.
#pragma once

#include "app/platform/file_lock.h"

#include <QTemporaryDir>

namespace maqueta::app {

class KubectlFolder : public QTemporaryDir {
public:
    KubectlFolder();

    static void removeAbandoned();

private:
    std::unique_ptr<QLockFile> lock_;
};

} // namespace maqueta::app
