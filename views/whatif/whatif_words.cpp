#include "views/whatif/whatif_words.h"

#include "views/style/texts.h"
#include "views/style/trace_words.h"

namespace maqueta::views {
namespace {

// A field goes by its last two names, which the YAML beside it makes plain.
void listDifferences(const base::Json& before, const base::Json& after, const QStringList& path,
                     QStringList& found) {
    if (before == after) return;
    if (before.is_object() && after.is_object()) {
        for (const auto& [key, value] : after.items())
            listDifferences(before.value(key, base::Json()), value,
                            path + QStringList{toQString(key)}, found);
        for (const auto& [key, value] : before.items())
            if (!after.contains(key))
                listDifferences(value, {}, path + QStringList{toQString(key)}, found);
        return;
    }
    if (before.is_array() && after.is_array() && before.size() == after.size()) {
        for (std::size_t i = 0; i < after.size(); ++i)
            listDifferences(before[i], after[i], path, found);
        return;
    }
    const QString field = path.mid(std::max<qsizetype>(0, path.size() - 2)).join('.');
    const auto text = [](const base::Json& value) {
        return toQString(value.is_string() ? value.get<std::string>() : value.dump());
    };
    if (after.is_null())
        found << QStringLiteral("− ") + field;
    else if (after.is_structured())
        found << QStringLiteral("+ ") + field;
    else if (before.is_null())
        found << QStringLiteral("+ %1: %2").arg(field, text(after));
    else
        found << QStringLiteral("%1: %2 → %3").arg(field, text(before), text(after));
}

} // namespace

QStringList differencesText(const std::vector<whatif::Change>& changes) {
    QStringList lines;
    for (const whatif::Change& change : changes) {
        const auto* edited = std::get_if<whatif::Edit>(&change);
        if (!edited) {
            lines << sentenceText(whatif::sentenceOf(change));
            continue;
        }
        for (const cluster::ObjectEdit& edit : edited->edit.edits) {
            const bool gone = edit.after.is_null();
            const base::Json& object = gone ? edit.before : edit.after;
            const QString kind = toQString(object.value("kind", ""));
            if (gone || edit.before.is_null()) {
                lines << (gone ? QStringLiteral("− ") : QStringLiteral("+ ")) + kind + ' ' +
                             toQString(object.at("metadata").value("name", ""));
                continue;
            }
            QStringList found;
            listDifferences(edit.before, edit.after, {}, found);
            found.removeDuplicates();
            lines << kind + ": " + found.join(", ");
        }
    }
    return lines;
}

QString requestsText(const whatif::Load& each) {
    constexpr double mebibyte = 1 << 20;
    const auto number = [](double value) { return shownLocale().toString(value, 'g', 4); };
    QStringList parts;
    if (each.cpuMilli > 0)
        parts << (each.cpuMilli % 1000 == 0 ? QStringLiteral("%1 CPU").arg(each.cpuMilli / 1000)
                                            : QStringLiteral("%1m CPU").arg(each.cpuMilli));
    if (const double memory = double(each.memoryBytes) / mebibyte; memory > 0)
        parts << (memory < 1024 ? number(memory) + " MiB" : number(memory / 1024) + " GiB");
    if (parts.isEmpty()) return WhatIfText::tr("without requests");
    return WhatIfText::tr("%1 each").arg(parts.join(" · "));
}

Part partOfEvidence(const whatif::Evidence& evidence) {
    const std::size_t space = evidence.object.find(' ');
    if (space == std::string::npos) return {};
    const std::string kind = evidence.object.substr(0, space);
    const std::string name = evidence.object.substr(space + 1);
    if (kind == "Node") return machinePart(name);
    const std::size_t slash = name.find('/');
    if (slash == std::string::npos) return objectPart(kind, {}, name);
    return objectPart(kind, name.substr(0, slash), name.substr(slash + 1));
}

QString boldAndRest(const QString& bold, const QString& rest) {
    return QStringLiteral("<b>%1</b> %2").arg(bold.toHtmlEscaped(), rest.toHtmlEscaped());
}

} // namespace maqueta::views
