#include "views/whatif/whatif_words.h"

#include "views/style/texts.h"

namespace maqueta::views {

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
    return WhatIfText::tr("%1 each").arg(parts.join(QStringLiteral(" · ")));
}

Part partOfEvidence(const whatif::Evidence& evidence) {
    const std::size_t space = evidence.object.find(' ');
    if (space == std::string::npos) return {};
    const std::string kind = evidence.object.substr(0, space);
    const std::string name = evidence.object.substr(space + 1);
    if (kind == "Node")
        return {.kind = Part::Kind::Machine, .machine = QString::fromStdString(name)};
    const std::size_t slash = name.find('/');
    if (slash == std::string::npos) return objectPart(kind, {}, name);
    return objectPart(kind, name.substr(0, slash), name.substr(slash + 1));
}

QString boldAndRest(const QString& bold, const QString& rest) {
    return QStringLiteral("<b>%1</b> %2").arg(bold.toHtmlEscaped(), rest.toHtmlEscaped());
}

} // namespace maqueta::views
