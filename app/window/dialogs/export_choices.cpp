#include "app/window/dialogs/export_choices.h"

namespace maqueta::app {

QString exportKey(const char* name) {
    return QStringLiteral("export/") + QLatin1String(name);
}

views::Page lastExportPage(const QSettings& kept) {
    for (const views::PageInfo& info : views::figurePageTable)
        if (kept.value(exportKey("page")).toString() == QLatin1String(info.name)) return info.page;
    return views::Page::A4;
}

std::optional<views::FigureOptions> lastExportedFigure(const QSettings& kept,
                                                       cluster::Subject subject) {
    const int form = kept.value(exportKey("form"), -1).toInt();
    if (form >= 0 && form != int(ExportForm::Figure)) return {};

    const bool isArchitecture =
        kept.contains(exportKey("form")) && form < 0 && subject == cluster::Subject::ControlPlane;
    return views::FigureOptions{.kind = isArchitecture ? views::Figure::Architecture
                                                       : views::Figure::View,
                                .page = lastExportPage(kept),
                                .titled = kept.value(exportKey("titled"), true).toBool(),
                                .foot = kept.value(exportKey("foot"), true).toBool()};
}

} // namespace maqueta::app
