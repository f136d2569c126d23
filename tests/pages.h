// The Markdown pages of the repository, as the tests about them see them.
#pragma once

#include "source_tree.h"
#include "test_program.h"

#include <QMap>

namespace maqueta::tests {

using Pages = QMap<QString, QString>; // The text of each page, by its path from the root.

inline Pages allPages() {
    Pages pages;
    const QDir root(sourcePath(""));
    const auto add = [&](const QString& path) {
        if (QFile file(path); file.open(QIODevice::ReadOnly))
            pages[root.relativeFilePath(path)] = QString::fromUtf8(file.readAll());
    };
    for (const QString& name : root.entryList({"*.md"})) add(root.filePath(name));
    for (const char* folder : {"app", "model", "views", "resources", "tests", "packaging"})
        for (QDirIterator walk(root.filePath(folder), {"*.md"}, QDir::Files,
                               QDirIterator::Subdirectories);
             walk.hasNext();)
            add(walk.next());
    return pages;
}

inline bool isForUsers(const QString& path) {
    return path == "README.md" || path == "CHANGELOG.md" || path.startsWith("resources/manual/");
}

inline bool isSpanish(const QString& path) {
    return path.startsWith("resources/manual/es/");
}

inline const QString referencePage = "resources/manual/reference.md"; // Partly generated.

} // namespace maqueta::tests
