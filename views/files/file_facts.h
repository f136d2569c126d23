// Plain data: which of a container's files the user wants to see, and what is there.
#pragma once

#include "views/canvas/object_reference.h"

#include <QMap>
#include <QStringList>

#include <vector>

namespace maqueta::views {

struct FilesRequest {
    ObjectReference pod = {}; // An empty name means no request.
    QString container = {};   // Empty means kubectl's default container.
    QStringList openFolders = {};
    QString chosen = {};
    bool revealed = false; // The person has asked to see the chosen file's secret.
};

struct FileRow {
    enum class Change : quint8 { None, Inside, Written, Removed };

    QString name = {}; // A mount that stands first in the tree has its whole path here.
    QString path = {};
    bool folder = false;
    QString size = {};
    QString owner = {};
    QString mode = {};
    QString linksTo = {};
    QString source = {}; // What is mounted here: "ConfigMap settings".
    QString lasts = {};  // How long a mount or a change lives.
    Change change = Change::None;
    friend bool operator==(const FileRow&, const FileRow&) = default;
};

struct FileFacts {
    QStringList containers = {};
    QString container = {};
    QString notice = {};             // Why there are no files.
    std::vector<FileRow> roots = {}; // The mounts come first, and then "/".
    QMap<QString, std::vector<FileRow>> folders = {};

    // Facts about the chosen file.
    QString chosen = {};
    QString lifetime = {}; // Where the file comes from, and how long it lives.
    QString text = {};
    QString remark = {}; // Why there is no text, or that it was cut.
    bool hidden = false;
    bool editable = false;
    friend bool operator==(const FileFacts&, const FileFacts&) = default;
};

struct EditorWrite {
    QString path = {}; // Absolute.
    QString text = {};
    bool replaces = true; // Otherwise a file at that path is an error.
};

} // namespace maqueta::views
