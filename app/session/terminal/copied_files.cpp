#include "app/session/terminal/copied_files.h"

#include "api/codec/parts.h"
#include "app/input/folder_sources.h"
#include "app/session/terminal/kubectl_line.h"
#include "shell/limits.h"
#include "yaml/yaml.h"

#include <QDirIterator>
#include <QSaveFile>

namespace maqueta::app {
namespace {

std::optional<std::string> confinedConfiguration(const std::string& folder, const std::string& text,
                                                 bool isKustomization);

void confinePaths(const std::string& folder, base::Json& value, const std::string& member) {
    if (value.is_structured())
        for (const auto& inner : value.items())
            confinePaths(folder, inner.value(),
                         value.is_array() ? member : base::lowerCase(inner.key()));
    if (!value.is_string() || !base::isListed(member, kustomizePathMembers)) return;
    const std::string text = value;
    // In some of the lists an entry may be a whole patch or configuration.
    if (const auto whole = manifest::parseYaml(text, {}, manifest::YamlRoot::Map);
        whole && base::contains(text, '\n')) {
        value = confinedConfiguration(folder, text, false).value_or(text);
        return;
    }
    const std::size_t key = member == "files" ? text.find('=') + 1 : 0;
    std::string path = text.substr(key);
    // A field's path escapes a slash. Windows reads that backslash as a separator, so it may stay
    // only in a path that leads downwards.
    if (!path.starts_with('\\') && !base::contains(path, ".."))
        path = base::replaced(path, "\\/", "_");
    if (!isPortablePath(path))
        value = "this-terminal-reads-no-URL-or-real-path";
    else if (const std::string inside = pathBelowRoot(folder, path); inside != path)
        value = text.substr(0, key) + inside;
}

// Returns nothing for a text that is neither a kustomization nor the configuration of a plugin.
std::optional<std::string> confinedConfiguration(const std::string& folder, const std::string& text,
                                                 bool isKustomization) {
    auto documents = manifest::parseYaml(text, {}, manifest::YamlRoot::Map);
    // kubectl refuses such a text, and prints it.
    if (!documents)
        return isKustomization ? std::optional(base::jsonText(documents.error().message))
                               : std::nullopt;
    const auto configures = [&](const manifest::YamlDocument& one) {
        return isKustomization || api::codec::textAt(one.json, "apiVersion") == "builtin";
    };
    if (std::ranges::none_of(*documents, configures)) return std::nullopt;
    for (manifest::YamlDocument& one : *documents)
        if (configures(one)) confinePaths(folder, one.json, {});
    return base::joined(*documents, "\n---\n",
                        [](const auto& one) { return base::jsonText(one.json); }) +
           '\n';
}

} // namespace

void CopiedFiles::makeFolder(const std::string& path) const {
    if (isPortablePath(path)) QDir().mkpath(realPath(path));
}

void CopiedFiles::copyIn(const shell::FileSystem& files, const std::string& path) {
    if (const std::string folder(shell::folderOf(path)); files.stat(folder)) makeFolder(folder);
    copyTree(files, path);
}

void CopiedFiles::copyTree(const shell::FileSystem& files, const std::string& path) {
    const auto found = files.stat(path);
    if (!found || !isPortablePath(path)) return;
    if (found->type == shell::FileType::Directory) {
        makeFolder(path);
        const auto names = files.list(path);
        for (const std::string& name : names ? *names : std::vector<std::string>()) {
            const std::string inner = shell::pathIn(path, name);
            // A link to a folder may lead in a circle, and the system's files are many.
            const bool isLinked = files.readLink(inner) && files.list(inner);
            if (!isLinked && !base::isListed(inner, "/dev /usr /var/lib /mnt/snapshots"))
                copyTree(files, inner);
        }
    } else if (const auto content = files.read(path)) {
        const bool isKustomization =
            base::lowerCase(shell::baseName(path)).starts_with("kustomization");
        const std::string text = confinesBases_
                                     ? confinedConfiguration(std::string(shell::folderOf(path)),
                                                             *content, isKustomization)
                                           .value_or(*content)
                                     : *content;
        // A copy that failed must not pass for a file that kubectl has removed or changed.
        QSaveFile file(realPath(path));
        if (file.open(QIODevice::WriteOnly) && file.write(QByteArray::fromStdString(text)) >= 0 &&
            file.commit())
            known_[path] = text;
    }
}

std::vector<CopiedFiles::File> CopiedFiles::takeWritten() {
    std::vector<File> written;
    QDirIterator all(root_, QDir::Files | QDir::Hidden | QDir::NoSymLinks,
                     QDirIterator::Subdirectories);
    while (all.hasNext()) {
        QFile file(all.next());
        if (!file.open(QIODevice::ReadOnly)) continue;
        const std::string path = file.fileName().mid(root_.size()).toStdString();
        const std::string content = file.read(shell::limits::treeBytes + 1).toStdString();
        const auto [known, isNew] = known_.try_emplace(path, content);
        if (isNew || std::exchange(known->second, content) != content)
            written.push_back({path, withoutRoot(content)});
    }
    std::ranges::sort(written, {}, &File::path);
    return written;
}

std::vector<std::string> CopiedFiles::removed() const {
    std::vector<std::string> paths;
    for (const auto& [path, content] : known_)
        if (path.starts_with("/tmp/") && !QFile::exists(realPath(path))) paths.push_back(path);
    return paths;
}

std::string CopiedFiles::withoutRoot(std::string_view text) const {
    std::string plain = base::replaced(text, root_.toStdString(), "");
    const std::string native = QDir::toNativeSeparators(root_).toStdString();
    for (std::size_t at = 0; (at = plain.find(native, at)) != std::string::npos;) {
        plain.erase(at, native.size());
        for (; at < plain.size() && !base::isSpace(plain[at]); ++at)
            if (plain[at] == '\\') plain[at] = '/';
    }
    return plain;
}

} // namespace maqueta::app
