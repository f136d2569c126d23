#include "app/window/panels/chart_commands.h"

#include "app/platform/files.h"
#include "app/window/dialogs/common.h"
#include "app/window/panels/dock_pages.h"
#include "app/window/panels/window_layout.h"
#include "app/window/preferences/preferences.h"
#include "views/charts/chart_export.h"
#include "views/export/picture_export.h"
#include "views/style/file_names.h"

#include <QApplication>
#include <QClipboard>
#include <QFileInfo>
#include <QMimeData>

namespace maqueta::app {

ChartCommands::ChartCommands(Workspace& workspace) : Feature(workspace) {
    const views::ChartsPage* page = workspace.dock->charts();
    workspace.layout->makeDockHighFor(page);
    connect(page, &views::ChartsPage::scopeChanged, this, [this] { workspace_.refresh(); });
    connect(page, &views::ChartsPage::copyWanted, this, &ChartCommands::copy);
    connect(page, &views::ChartsPage::saveWanted, this, &ChartCommands::save);
}

void ChartCommands::copy() {
    const views::ChartData& chart = workspace_.dock->charts()->chart()->content();
    if (!chart.refusal.isEmpty()) return refuse(chart.refusal);

    auto* picture = new QMimeData;
    picture->setImageData(QImage::fromData(views::chartFile(chart, "png")));
    picture->setData("image/svg+xml", views::chartFile(chart, "svg"));

    QApplication::clipboard()->setMimeData(picture);
    notify(tr("The chart is on the clipboard"));
}

void ChartCommands::save(const QString& ending) {
    // A copy, because time runs on behind the dialog.
    const views::ChartData chart = workspace_.dock->charts()->chart()->content();
    if (!chart.refusal.isEmpty()) return refuse(chart.refusal);

    QSettings& settings = workspace_.preferences->settings();
    const QString path =
        askSavePath(workspace_.window, {.title = tr("Save the chart"),
                                        .filter = ending.toUpper() + " (*." + ending + ')',
                                        .suffix = ending,
                                        .name = views::portableFileName(chart.title, '.' + ending),
                                        .folder = settings.value("export/folder").toString()});
    if (path.isEmpty()) return;

    settings.setValue("export/folder", QFileInfo(path).absolutePath());
    const QString typed = views::chartEndingOf(path);
    if (typed.isEmpty()) return refuse(tr("A chart's name ends in .svg, .pdf, .png or .csv."));

    const auto outcome =
        views::writeFile(path, views::chartFile(chart, typed), platform::replaceFile);
    if (!outcome.why.isEmpty()) return refuse(outcome.why);
    notify(tr("Written to %1").arg(views::shownPath(path)));
}

} // namespace maqueta::app
