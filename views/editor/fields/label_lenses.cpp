// Lenses that show labels and selectors as kubectl spells them.
#include "api/codec/parts.h"
#include "views/editor/fields/lenses.h"
#include "views/style/texts.h"

#include <QRegularExpression>

#include <algorithm>

namespace maqueta::views::form {
namespace {

constexpr const char* namespaceNameLabel = "kubernetes.io/metadata.name";

Json termList(const QStringList& terms) {
    Json list = Json::array();
    for (const QString& term : terms) list.push_back(term.toStdString());
    return list;
}

QStringList termsIn(const Json& list) {
    QStringList terms;
    for (const Json& term : list) terms << textAt(term);
    return terms;
}

// People also write a label as YAML does.
QString withEquals(QString term) {
    static const QRegularExpression sign(QStringLiteral(R"(^([^=:!\s]+)\s*[=:]\s*)"));
    return term.replace(sign, QStringLiteral("\\1="));
}

Reading readSelector(const QStringList& terms) {
    QStringList spelled;
    for (const QString& term : terms) spelled << withEquals(term);
    const auto selector = api::parseLabelSelector(spelled.join(',').toStdString());
    if (!selector) return complaint(toQString(selector.error().message));
    const Json value = api::codec::toJson(*selector);
    return {value.is_null() ? Json::object() : value};
}

// Returns null when the selector has more than its terms say.
Json showSelector(const Json& value) {
    if (value.is_null()) return Json::array();
    if (!value.is_object()) return nullptr;
    const api::LabelSelector selector =
        api::codec::selectorAt(Json::object({{"selector", value}}), "selector");
    const QStringList terms = termsOf(toQString(selector.text()));
    const Json written = api::codec::toJson(selector);
    for (const auto& [member, inner] : value.items())
        if (!inner.empty() && valueAt(written, stepTo(member)) != inner) return nullptr;
    return readSelector(terms).complaint.isEmpty() ? termList(terms) : Json();
}

// `nameLabel` is the label that a bare word stands for, where there is one.
Lens peerSelector(const QString& nameLabel) {
    const QString named = nameLabel + '=';
    const auto isBare = [nameLabel](const QString& term) {
        static const QRegularExpression word(QStringLiteral("^[a-z0-9-]+$"));
        return !nameLabel.isEmpty() && word.match(term).hasMatch();
    };
    const auto shown = [named, isBare](const Json& value) -> Json {
        const Json list = showSelector(value);
        QStringList terms = termsIn(list);
        if (list.is_null() || std::ranges::any_of(terms, isBare)) return nullptr;
        for (QString& term : terms)
            if (term.startsWith(named) && isBare(term.mid(named.size())))
                term.remove(0, named.size());
        return terms.isEmpty() ? "*" : terms.join(", ").toStdString();
    };
    return textLens(shown, [named, isBare](const QString& text, const Json&, const Context&) {
        QStringList terms = text == "*" ? QStringList() : termsOf(text);
        if (std::ranges::count_if(terms, isBare) > 1)
            return complaint(FormText::tr("Each namespace needs a row of its own."));
        for (QString& term : terms)
            if (isBare(term)) term.prepend(named);
        return readSelector(terms);
    });
}

} // namespace

QStringList termsOf(const QString& text) {
    static const QRegularExpression between(
        QStringLiteral(R"(,(?![^(]*\))|(?<=[\w)])\s+(?=[\w./-]+!?=))"));
    QStringList terms;
    for (const QString& term : text.split(between))
        if (!term.trimmed().isEmpty()) terms << term.trimmed();
    return terms;
}

Lens words() {
    const auto shown = [](const Json& value, const Context&) {
        if (value.is_null()) return Json::array();
        const auto isWord = [](const Json& word) {
            return termsOf(textAt(word)) == QStringList(textAt(word));
        };
        const bool fits = value.is_array() && value.size() <= mostEntries &&
                          std::all_of(value.begin(), value.end(), isWord);
        return fits ? value : Json();
    };
    return {shown, [](const Json& entered, const Json&, const Context&) {
                QStringList all = termsIn(entered);
                all.removeDuplicates();
                return Reading{all.isEmpty() ? Json() : termList(all)};
            }};
}

Lens labels() {
    const auto read = [](const Json& entered, const Json&, const Context&) {
        Json map;
        for (const QString& typed : termsIn(entered)) {
            const QString term = withEquals(typed);
            const qsizetype sign = term.indexOf('=');
            if (sign <= 0)
                return complaint(
                    FormText::tr("“%1” is no label. Write key=value, such as app=web.").arg(typed));
            map[term.left(sign).toStdString()] = term.mid(sign + 1).toStdString();
        }
        return Reading{map};
    };
    const auto shown = [read](const Json& value, const Context& context) {
        if (!(value.is_object() || value.is_null()) || value.size() > mostEntries) return Json();
        Json list = Json::array();
        for (auto each = value.begin(); each != value.end(); ++each)
            list.push_back(each.key() + '=' + textAt(each.value()).toStdString());
        return value.empty() || read(list, value, context).value == value ? list : Json();
    };
    return {shown, read};
}

Lens labelSelector() {
    return {[](const Json& value, const Context&) { return showSelector(value); },
            [](const Json& entered, const Json&, const Context&) {
                return readSelector(termsIn(entered));
            }};
}

// A node's term has no matchLabels, so "disk=ssd" is a requirement with one value.
Lens nodeRequirements() {
    const auto shown = [](const Json& value, const Context&) {
        static const QRegularExpression single(QStringLiteral(R"( in \(([^,]*)\)$)"));
        const Json list = showSelector(Json::object({{"matchExpressions", value}}));
        if (list.is_null()) return list;
        return termList(termsIn(list).replaceInStrings(single, QStringLiteral("=\\1")));
    };
    const auto read = [](const Json& entered, const Json&, const Context&) {
        Json list;
        for (const QString& term : termsIn(entered)) {
            Reading one = readSelector({term});
            if (!one.complaint.isEmpty()) return one;
            for (const auto& [key, wanted] : one.value["matchLabels"].items())
                list.push_back(Json::object(
                    {{"key", key}, {"operator", "In"}, {"values", Json::array({wanted})}}));
            for (const Json& requirement : one.value["matchExpressions"])
                list.push_back(requirement);
        }
        return Reading{list};
    };
    return {shown, read};
}

Lens joined(Lens list) {
    return {[list](const Json& value, const Context& context) {
                const Json terms = list.show(value, context);
                if (terms.is_null()) return terms;
                return Json(termsIn(terms).join(", ").toStdString());
            },
            [list](const Json& entered, const Json& old, const Context& context) {
                return list.read(termList(termsOf(textAt(entered))), old, context);
            }};
}

Lens peerPods() {
    return peerSelector({});
}

Lens peerNamespaces() {
    return peerSelector(QLatin1String(namespaceNameLabel));
}

} // namespace maqueta::views::form
