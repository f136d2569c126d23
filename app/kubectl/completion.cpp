#include "app/kubectl/completion.h"

#include "api/kind.h"
#include "app/kubectl/command_line.h"
#include "app/kubectl/commands.h"

namespace maqueta::app::kubectl {
namespace {

using KnownObjects = std::vector<application::ObjectId>;

QStringList namesOfKind(const QString& word, const QString& ns, const KnownObjects& objects) {
    const std::string_view kind = api::info(api::findKindByWord(word.toStdString())).name;
    const std::string in = ns.toStdString();
    QStringList names;
    for (const application::ObjectId& id : objects)
        if (id.kind == kind && (id.ns.empty() || id.ns == in))
            names << QString::fromStdString(id.name);
    return names;
}

// The words before this one are the command's own, without its name.
QStringList objectWords(const Command& command, const QStringList& before, const QString& begun,
                        const QString& ns, const KnownObjects& objects) {
    if (!*command.names) return {};
    if (const qsizetype slash = begun.indexOf('/'); slash > 0) {
        QStringList words = namesOfKind(begun.left(slash), ns, objects);
        for (QString& word : words) word.prepend(begun.left(slash + 1));
        return words;
    }
    if (std::string_view(command.names) != anyKind) return namesOfKind(command.names, ns, objects);
    if (!before.isEmpty()) return namesOfKind(before.first(), ns, objects);
    QStringList kinds;
    for (const api::KindInfo& kind : api::allKinds())
        if (kind.kind != api::Kind::Other)
            kinds << QString::fromLatin1(kind.plural.data(), qsizetype(kind.plural.size()));
    return kinds;
}

QStringList wordsAfter(const QString& before, const QString& begun, const KnownObjects& objects) {
    const QString last = before.trimmed().section(' ', -1);
    if (last.isEmpty() && begun.startsWith('k')) return {"kubectl"};
    if (last == "-n" || last == "--namespace") return namesOfKind("namespaces", {}, objects);
    if (last == "-o" || last == "--output") return {"json", "name", "wide", "yaml"};
    const CommandLine line(before);
    QStringList words;
    for (const Command& command : allCommands()) {
        const QStringList name = QString(command.name).split(' ');
        if (line.args.size() < name.size()) {
            if (name.mid(0, line.args.size()) == line.args) words << name[line.args.size()];
        } else if (line.args.mid(0, name.size()) == name) {
            if (!begun.startsWith('-'))
                return objectWords(command, line.args.mid(name.size()), begun, line.ns(), objects);
            for (const QString& flag : QString(command.flags).split(' ', Qt::SkipEmptyParts))
                words << "--" + flag;
            return words << "--namespace";
        }
    }
    return words;
}

} // namespace

QStringList completionsOf(const QString& line, const KnownObjects& objects) {
    const QString begun = line.section(' ', -1);
    QStringList words = wordsAfter(line.chopped(begun.size()), begun, objects);
    words.removeIf([&](const QString& word) { return !word.startsWith(begun); });
    words.sort();
    words.removeDuplicates();
    return words;
}

} // namespace maqueta::app::kubectl
