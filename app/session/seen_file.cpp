#include "app/session/seen_file.h"

#include "app/platform/files.h"

#include <QCryptographicHash>
#include <QFileInfo>

namespace maqueta::app {
namespace {

QByteArray contentHash(std::string_view content) {
    return QCryptographicHash::hash(QByteArrayView(content.data(), qsizetype(content.size())),
                                    QCryptographicHash::Sha256);
}

// Of a file on a disk: a pipe can be read once only.
base::Result<std::string> contentOf(const QString& path) {
    return platform::readPlainFile(path.toStdString(), std::string().max_size());
}

} // namespace

SeenFile::SeenFile(QString path, std::string_view content)
    : path_(std::move(path)), hash_(contentHash(content)) {}

SeenFile SeenFile::at(const QString& path) {
    const auto content = contentOf(path);
    return content ? SeenFile(path, *content) : SeenFile();
}

bool SeenFile::changed(const QString& path, std::string_view wanted) const {
    // A console and a dialog may spell one file in two ways.
    if (path != path_ && QFileInfo(path) != QFileInfo(path_)) return false;
    const auto content = contentOf(path);
    return content && *content != wanted && contentHash(*content) != hash_;
}

} // namespace maqueta::app
