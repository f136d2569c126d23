#include "views/editor/yaml/yaml_text.h"

#include "views/editor/yaml/yaml_tokens.h"
#include "views/style/texts.h"
#include "yaml/edit_yaml.h"
#include "yaml/write_yaml.h"

#include <QHash>

#include <algorithm>

namespace maqueta::views {
namespace {

bool hasLongLine(std::string_view text) {
    for (std::size_t from = 0; from < text.size();) {
        const std::size_t end = std::min(text.find('\n', from), text.size());
        if (end - from > longestYamlLine) return true;
        from = end + 1;
    }
    return false;
}

// Puts a short word in the place of each long value, and keeps the value under that word.
void takeLongValues(base::Json& json, QHash<QString, QString>& taken) {
    if (json.is_structured())
        for (base::Json& part : json) takeLongValues(part, taken);
    if (!json.is_string() || !hasLongLine(json.get_ref<const std::string&>())) return;
    const QString value = toQString(json.get_ref<const std::string&>());
    const QString word = QStringLiteral("long-%1-%2").arg(taken.size()).arg(qHash(value));
    taken.insert(word, value);
    json = word.toStdString();
}

// In double quotes a backslash at the end of a line joins it to the next.
QString quotedOverLines(const QString& value, qsizetype indent) {
    constexpr int perLine = 76;
    QString out = QStringLiteral("\"");
    int column = 0;
    for (const QChar c : value) {
        if (column >= perLine && !c.isLowSurrogate()) {
            out += "\\\n" + QString(indent, ' ') + QLatin1String(c == ' ' ? "\\" : "");
            column = 0;
        }
        ++column;
        if (c == '"' || c == '\\') out += '\\';
        if (c == '\n')
            out += "\\n";
        else if (c == ' ' || c.isSurrogate() || (c.isPrint() && !c.isSpace()))
            out += c;
        else
            out += QStringLiteral("\\u%1").arg(int(c.unicode()), 4, 16, QChar('0'));
    }
    return out + '"';
}

base::Json linesAsJson(const QList<QStringView>& lines) {
    base::Json json = base::Json::array();
    for (const QStringView line : lines) json.push_back(line.toString().toStdString());
    return json;
}

} // namespace

QString yamlTextOf(const base::Json& manifest) {
    base::Json shortened = manifest;
    QHash<QString, QString> taken;
    takeLongValues(shortened, taken);
    QString text = toQString(manifest::writeManifest(shortened));
    for (auto value = taken.cbegin(); value != taken.cend(); ++value) {
        const qsizetype at = text.indexOf(value.key());
        qsizetype indent = 0;
        const qsizetype line = text.lastIndexOf('\n', at) + 1;
        while (text[line + indent] == ' ' || text[line + indent] == '-') ++indent;
        text.replace(at, value.key().size(), quotedOverLines(*value, indent + 2));
    }
    return text;
}

QString withLongValuesFolded(const QString& pasted, int column) {
    QStringList lines = pasted.split('\n');
    YamlScanState state;
    for (QString& line : lines) {
        const QVector<YamlToken> tokens = scanYamlLine(line, state);
        const YamlToken last = tokens.value(tokens.size() - 1);
        const QString value = line.mid(last.from, last.length).trimmed();
        if (last.kind == YamlToken::Kind::Value && value.size() > longestYamlLine &&
            value.front() != '"' && value.front() != '\'')
            line = line.left(last.from) + quotedOverLines(value, column + last.from);
        column = 0;
    }
    return lines.join('\n');
}

QVector<int> addedLines(const QString& before, const QString& after) {
    QList<QStringView> old = QStringView(before).split('\n');
    QList<QStringView> now = QStringView(after).split('\n');
    int alike = 0;
    for (; !old.isEmpty() && !now.isEmpty() && old.first() == now.first(); ++alike) {
        old.removeFirst();
        now.removeFirst();
    }
    while (!old.isEmpty() && !now.isEmpty() && old.last() == now.last()) {
        old.removeLast();
        now.removeLast();
    }

    const auto pairs = manifest::pairedItems(linesAsJson(old), linesAsJson(now));
    QVector<int> added;
    for (int line = 0; line < now.size(); ++line) {
        const auto pair = pairs.find(std::size_t(line));
        if (pair == pairs.end() || old[qsizetype(pair->second)] != now[line]) added << alike + line;
    }
    return added;
}

} // namespace maqueta::views
