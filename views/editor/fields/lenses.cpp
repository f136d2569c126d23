#include "views/editor/fields/lenses.h"

#include "base/bytes/base64.h"
#include "base/quantity.h"
#include "base/terminal/shell_words.h"
#include "base/utf8.h"

#include <QRegularExpression>

#include <algorithm>

namespace maqueta::views::form {
namespace {

constexpr std::size_t longestText = 30'000; // A line editor cuts what is much longer.

// Returns null for a text that an editor would not give back as it is.
Json editableText(const Json& value, bool breaks) {
    if (!value.is_string()) return nullptr;
    const auto& text = value.get_ref<const std::string&>();
    if (text.size() > longestText || base::invalidUtf8At(text) != std::string::npos) return nullptr;
    const auto isKept = [breaks](QChar c) {
        if (c == '\n' || c == '\t') return breaks;
        return c.category() != QChar::Other_Control && c != QChar::LineSeparator &&
               c != QChar::ParagraphSeparator && c != QChar::ByteOrderMark;
    };
    const QString letters = textAt(value);
    return std::ranges::all_of(letters, isKept) ? value : Json();
}

Json textOrNumber(const Json& value) {
    return value.is_number() ? Json(value.dump()) : editableText(value, false);
}

Lens untrimmedLens(bool breaks) {
    return {[breaks](const Json& value, const Context&) {
                return value.is_null() ? Json("") : editableText(value, breaks);
            },
            [](const Json& entered, const Json&, const Context&) {
                return Reading{textAt(entered).isEmpty() ? Json() : entered};
            }};
}

// An amount is a number and the letters behind it. "1,000" could mean two things, and is none.
struct TypedAmount {
    explicit TypedAmount(const QString& text) {
        static const QRegularExpression parts(
            QStringLiteral(R"(^([0-9]*\.?[0-9]+(?:[eE][0-9]+)?|[0-9]+,[0-9]{1,2})\s*(\p{L}*)$)"));
        const QRegularExpressionMatch match = parts.match(text);
        figure = match.captured(1).replace(',', '.');
        unit = match.captured(2);
    }
    std::optional<base::Quantity> in(const QString& suffix) const {
        const auto amount = base::Quantity::parse((figure + suffix).toStdString());
        return amount && !figure.isEmpty() ? std::optional(*amount) : std::nullopt;
    }

    QString figure;
    QString unit;
};

Reading readCores(const QString& text, const Json&, const Context&) {
    static const QRegularExpression whole(QStringLiteral("^(|v?cpus?|cores?|n[uú]cleos?)$"));
    const TypedAmount typed(text);
    const bool milli = typed.unit == "m" || typed.unit.startsWith(QLatin1String("milli"));
    const auto amount = typed.in(milli ? QStringLiteral("m") : QString());
    if (amount && (milli || whole.match(typed.unit.toLower()).hasMatch())) return {amount->text()};
    return complaint(
        FormText::tr("“%1” is no amount of CPU. Write cores (0.5) or thousandths (500m).")
            .arg(text));
}

Reading readBytes(const QString& text, const Json&, const Context&) {
    static const QRegularExpression units(QStringLiteral("^(?:([KMGTPE])(I?))?(B?)$"));
    constexpr std::int64_t fewestWithoutUnit = 1'000'000;
    const TypedAmount typed(text);
    const QRegularExpressionMatch unit = units.match(typed.unit.toUpper());
    QString suffix = unit.captured(1) + unit.captured(2).toLower();
    if (suffix == "K") suffix = 'k';
    const auto amount = typed.in(suffix);
    if (!amount || !unit.hasMatch())
        return complaint(FormText::tr("“%1” is no size. Write 512Mi or 2Gi.").arg(text));
    if (typed.unit == "m")
        return complaint(
            FormText::tr("A small m means thousandths of a byte. Write %1Mi.").arg(typed.figure));
    if (typed.unit.isEmpty() && !amount->isZero() && amount->value() < fewestWithoutUnit)
        return complaint(FormText::tr("Without a unit these are %1 bytes. Write %1Mi or %1Gi.")
                             .arg(typed.figure));
    const base::Quantity whole = base::Quantity::fromBytes(amount->value());
    return {(whole == *amount ? *amount : whole).text()};
}

QString quotedWord(QString word) {
    static const QRegularExpression plain(QStringLiteral(R"(^[\w@%+=:,./$()-]+$)"));
    static const QRegularExpression special(QStringLiteral(R"(["\\$`])"));
    if (plain.match(word).hasMatch()) return word;
    if (word.contains('\'') && !word.contains(special)) return '"' + word + '"';
    return '\'' + word.replace('\'', QLatin1String(R"('\'')")) + '\'';
}

Json showCommand(const Json& value) {
    if (!value.is_array()) return nullptr;
    QStringList quoted;
    for (const Json& word : value) {
        if (!word.is_string()) return nullptr;
        quoted << quotedWord(textAt(word));
    }
    return editableText(quoted.join(' ').toStdString(), false);
}

Reading readCommand(const QString& text, const Json&, const Context&) {
    // People also paste the list of a manifest or a Dockerfile.
    if (const auto list = base::parseJson(text.toStdString(), {});
        list && !showCommand(*list).is_null())
        return {list->empty() ? Json() : *list};
    const base::ShellWords split = base::splitShellLine(text.toStdString());
    if (split.openQuote) return complaint(FormText::tr("A quote is opened and not closed."));
    // Kubernetes itself fills in $(NAME).
    if (split.needsShell && split.needsShell != '$')
        return complaint(FormText::tr("Only a shell understands %1. Write sh -c '…' around it.")
                             .arg(QLatin1Char(split.needsShell)));
    return {split.words};
}

} // namespace

Reading complaint(QString why) {
    return {.complaint = std::move(why)};
}

Lens textLens(std::function<Json(const Json&)> show,
              std::function<Reading(const QString&, const Json&, const Context&)> read) {
    return {[show](const Json& value, const Context&) {
                return value.is_null() ? Json("") : editableText(show(value), false);
            },
            [read](const Json& entered, const Json& old, const Context& context) {
                const QString text = textAt(entered).trimmed();
                return text.isEmpty() ? Reading{} : read(text, old, context);
            }};
}

Lens trimmedText() {
    return textLens([](const Json& value) { return value; },
                    [](const QString& text, const Json&, const Context&) {
                        return Reading{text.toStdString()};
                    });
}

Lens exactText() {
    return untrimmedLens(false);
}

Lens severalLines() {
    return untrimmedLens(true);
}

Lens codedLines() {
    return {[](const Json& value, const Context&) {
                if (!value.is_string()) return value.is_null() ? Json("") : Json();
                const auto plain = base::decodeBase64(value.get_ref<const std::string&>());
                return plain ? editableText(*plain, true) : Json();
            },
            [](const Json& entered, const Json&, const Context&) {
                return Reading{base::encodeBase64(textAt(entered).toStdString())};
            }};
}

Lens wholeNumber() {
    return textLens(
        [](const Json& value) { return value.is_number_integer() ? Json(value.dump()) : Json(); },
        [](const QString& text, const Json&, const Context&) {
            bool fits = false, whole = false;
            const int read = text.toInt(&fits);
            if (fits) return Reading{read};
            text.toLongLong(&whole);
            return complaint(whole ? FormText::tr("%1 is too large.").arg(text)
                                   : FormText::tr("“%1” is no whole number.").arg(text));
        });
}

Lens numberOrText() {
    return textLens(textOrNumber, [](QString text, const Json&, const Context&) {
        bool whole = false;
        const int read = text.toInt(&whole);
        if (text.endsWith('%')) text.remove(' ');
        return whole ? Reading{read} : Reading{text.toStdString()};
    });
}

Lens cores() {
    return textLens(textOrNumber, readCores);
}

Lens bytes() {
    return textLens(textOrNumber, readBytes);
}

Lens anyAmount() {
    return textLens(textOrNumber, [](const QString& text, const Json& old, const Context& context) {
        for (const auto read : {readCores, readBytes})
            if (Reading amount = read(text, old, context); amount.complaint.isEmpty())
                return amount;
        return complaint(FormText::tr("“%1” is no amount. Write 10, 500m or 2Gi.").arg(text));
    });
}

Lens commandLine() {
    return textLens(showCommand, readCommand);
}

Lens oneOf(std::vector<std::string> members) {
    const auto shown = [members](const Json& value, const Context&) -> Json {
        if (value.is_null()) return "";
        for (const std::string& member : members)
            if (value.contains(member)) return member;
        // A volume or an envFrom keeps its name beside its source, and has none when it is new.
        return value.is_object() && value.size() == value.count("name") ? Json("") : Json();
    };
    const auto read = [members](const Json& entered, const Json& old, const Context&) {
        Json value = old.is_object() ? old : Json::object();
        for (const std::string& member : members) value.erase(member);
        if (textAt(entered).isEmpty()) return Reading{};
        value[entered.get<std::string>()] = Json::object();
        return Reading{value};
    };
    return {shown, read};
}

Lens switchedTo(Json on) {
    return {[on](const Json& value, const Context&) {
                return value.is_null() || value.type() == on.type() ? Json(value == on) : Json();
            },
            [on](const Json& entered, const Json&, const Context&) {
                return Reading{entered == true ? on : Json()};
            }};
}

Lens listOfMaps() {
    return {[](const Json& value, const Context&) {
                if (value.is_null()) return Json::array();
                const auto isMap = [](const Json& row) { return row.is_object(); };
                const bool fits = value.is_array() && value.size() <= mostEntries &&
                                  std::all_of(value.begin(), value.end(), isMap);
                return fits ? value : Json();
            },
            [](const Json& entered, const Json&, const Context&) {
                return Reading{entered.empty() ? Json() : entered};
            }};
}

Lens keysAndValues() {
    const auto shown = [](const Json& value, const Context&) {
        if (!(value.is_object() || value.is_null()) || value.size() > mostEntries) return Json();
        Json list = Json::array();
        for (auto each = value.begin(); each != value.end(); ++each)
            list.push_back(Json::object({{"key", each.key()}, {"value", each.value()}}));
        return list;
    };
    const auto read = [](const Json& entered, const Json&, const Context&) {
        Json map;
        for (const Json& row : entered) {
            const QString key = textAt(row, "/key");
            if (map.contains(key.toStdString()))
                return complaint(FormText::tr("The key %1 appears twice.").arg(key));
            map[key.toStdString()] = row.value("value", Json(""));
        }
        return Reading{map};
    };
    return {shown, read};
}

} // namespace maqueta::views::form
