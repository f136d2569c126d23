// These providers fill in the entries of menus that change.
#include "app/window/course/browser/course_connections.h"
#include "app/window/course/browser/path_sorter.h"
#include "app/window/main_window.h"
#include "views/style/as_is.h"
#include "views/style/file_names.h"

#include <QFileInfo>

namespace maqueta::app {

void MainWindow::fillRecentFiles(QMenu& menu) {
    for (const QString& path : preferences_.recentFiles()) {
        const QFileInfo file(path);
        menu.addAction(views::menuAsIs(file.fileName() + "  –  " + views::shownPath(file.path())),
                       this, [this, path] {
                           if (isLessonFile(path)) return course_->start(path);
                           files_->leave([this, path] { session_.open(path); });
                       });
    }
}

void MainWindow::fillNamespaces(QMenu& menu) {
    const auto entry = [&](const QString& text, const std::string& ns) {
        QAction* action = menu.addAction(text, this, [this, ns] {
            scope_.ns = ns;
            showScope();
        });
        action->setCheckable(true);
        action->setChecked(scope_.ns == ns);
    };
    entry(tr("All"), {});
    menu.addSeparator();
    if (const auto moment = session_.latest())
        for (const std::string& ns : moment->frame.picture->namespaces)
            entry(views::menuAsIs(QString::fromStdString(ns)), ns);
}

// Offers the labels that tell the workers of this moment apart.
void MainWindow::fillLabels(QMenu& menu) {
    for (const QString& key : canvas_->labelKeys())
        menu.addAction(views::menuAsIs(key), this,
                       [this, key] { arrange(views::Arrangement::ByLabel, key); });
}

void MainWindow::fillSelected(QMenu& menu) {
    const views::Part part = selected();
    if (!part) return;
    menu.addSeparator();
    fillPartMenu(*menu.addMenu(tr("What is selected")), part, centreOfCanvas());
}

} // namespace maqueta::app
