#include "app/session/terminal/kubectl_folder.h"

#include "app/platform/folders.h"

namespace maqueta::app {
namespace {

constexpr const char* kubectlFolderPrefix = "maqueta-kubectl-";

QString kubectlFolderTemplate() {
    const auto own = platform::runtimeFolder();
    return (own ? QString::fromStdString(*own) : QDir::tempPath()) + '/' + kubectlFolderPrefix +
           "XXXXXX";
}

std::unique_ptr<QLockFile> lockKubectlFolder(const QString& path) {
    return platform::lockFile(path + "/lock");
}

} // namespace

KubectlFolder::KubectlFolder() : QTemporaryDir(kubectlFolderTemplate()) {
    if (isValid()) lock_ = lockKubectlFolder(path());
}

void KubectlFolder::removeAbandoned() {
    const auto own = platform::runtimeFolder();
    if (!own) return;

    const QDir parent(QString::fromStdString(*own), kubectlFolderPrefix + QStringLiteral("*"));
    for (const QFileInfo& entry : parent.entryInfoList(QDir::Dirs | QDir::NoSymLinks)) {
        QDir folder(entry.filePath());
        // Another window may just have made it. It locks it before it copies anything there.
        if (folder.isEmpty(QDir::Dirs | QDir::NoDotAndDotDot)) continue;
        const bool isAbandoned = lockKubectlFolder(folder.path()) != nullptr;
        if (isAbandoned) folder.removeRecursively();
    }
}

} // namespace maqueta::app
