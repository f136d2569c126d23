// It opens shells, files and logs of pods: it chooses a workload's pod, asks for the container, and
// keeps the tabs that they get in the dock.
#pragma once

#include "app/session/session.h"
#include "views/chrome/dock.h"
#include "views/files/files_page.h"

namespace maqueta::app {

class ContainerShellPage;

class ContainerPages : public QObject {
    Q_OBJECT

public:
    ContainerPages(Session& session, views::Dock* dock);

    // Each takes a pod or what has pods, and refuses any other part.
    void openShell(const views::Part& part, QPoint at);
    void openFiles(const views::Part& part);
    void openLog(const views::Part& part);

    void closeAll();
    void retranslate();

Q_SIGNALS:
    void logWanted(const maqueta::views::Part& pod);
    void refused(const QString& why);

private:
    std::optional<cluster::PodPicture> podOf(const views::Part& part);
    void addShell(const cluster::PodPicture& pod, const QString& container);
    void closePage(QWidget* page);

    Session& session_;
    views::Dock* dock_;
    views::FilesPage* files_;
    QVector<ContainerShellPage*> shells_;
};

} // namespace maqueta::app
