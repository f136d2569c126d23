#include "views/terminal/remarks.h"

#include "base/sentence.h"
#include "base/strings.h"
#include "views/style/trace_words.h"

#include <QFile>
#include <QRegularExpression>
#include <QXmlStreamReader>

#include <algorithm>

namespace maqueta::views {
namespace {

struct RemarkPattern {
    std::string pattern;
    QStringList names; // Of its fields. An empty one stands for the rest behind a final blank.
    QRegularExpression matcher;
    qsizetype letters = 0; // outside its fields
};

RemarkPattern remarkPatternOf(const QString& source) {
    static const QRegularExpression braces(QStringLiteral("[{}]"));
    RemarkPattern out;
    out.pattern = source.toStdString();

    QString expression;
    const QStringList parts = (source.endsWith(' ') ? source + "{}" : source).split(braces);
    for (qsizetype i = 0; i < parts.size(); ++i) {
        const bool isField = i % 2 == 1;
        expression += isField ? "(.+?)" : QRegularExpression::escape(parts[i]);
        if (isField)
            out.names << parts[i];
        else
            out.letters += parts[i].size();
    }
    out.matcher.setPattern(QRegularExpression::anchoredPattern(expression));
    return out;
}

// The most particular comes first. A warning may quote a sentence of the trace.
std::vector<RemarkPattern> readRemarkPatterns() {
    constexpr qsizetype fewestLetters = 5;
    QFile catalogue(QStringLiteral(":/i18n/maqueta_es.ts"));
    if (!catalogue.open(QIODevice::ReadOnly)) return {};

    std::vector<RemarkPattern> all;
    bool isWanted = false;
    for (QXmlStreamReader xml(&catalogue); !xml.atEnd();) {
        if (xml.readNext() != QXmlStreamReader::StartElement) continue;

        if (xml.name() == u"name")
            isWanted = base::isListed(xml.readElementText().toStdString(),
                                      "Remarks Interventions Refusals");
        else if (isWanted && xml.name() == u"source")
            all.push_back(remarkPatternOf(xml.readElementText()));
    }

    std::erase_if(all, [&](const RemarkPattern& one) { return one.letters < fewestLetters; });
    std::ranges::stable_sort(all, std::greater(), &RemarkPattern::letters);
    return all;
}

std::string translatedRemark(const QString& english) {
    static const std::vector<RemarkPattern> patterns = readRemarkPatterns();
    for (const RemarkPattern& one : patterns) {
        const QRegularExpressionMatch match = one.matcher.match(english);
        if (!match.hasMatch()) continue;

        const std::string local =
            modelText(one.pattern.c_str()) + (one.pattern.ends_with(' ') ? "{}" : "");
        return base::fillSentence(local, [&](std::string_view name) {
            return translatedRemark(
                match.captured(int(one.names.indexOf(QString::fromUtf8(name))) + 1));
        });
    }
    return english.toStdString();
}

} // namespace

std::string withRemarksTranslated(std::string_view printed) {
    constexpr std::size_t longestRemark = 500;
    constexpr const char* anyPattern = MAQUETA_TEXT("Remarks", "Warning: {what}");
    if (!base::contains(printed, base::remarkMark) || modelText(anyPattern) == anyPattern)
        return std::string(printed);

    std::string out;
    for (std::size_t at; (at = printed.find(base::remarkMark)) != std::string_view::npos;) {
        out += printed.substr(0, at + base::remarkMark.size());
        printed.remove_prefix(at + base::remarkMark.size());

        const std::string_view remark = printed.substr(0, printed.find_first_of("\r\n"));
        out += remark.size() > longestRemark ? std::string(remark)
                                             : translatedRemark(QString::fromUtf8(remark));
        printed.remove_prefix(remark.size());
    }
    return out.append(printed);
}

} // namespace maqueta::views
