// Opens the shells, files and logs of containers, and has the switch for running their commands.
//
// Shells and files are tabs of the dock, because a file tree needs more width than the inspector
// has. A run is a function of its settings, so the switch saves the state and starts a new run from
// it.
#pragma once

#include "app/session/containers/container_service.h"
#include "app/window/actions/act_feature.h"
#include "views/files/files_page.h"

#include <QToolButton>

namespace maqueta::app {

class ContainerShellPage;

class ContainerCommands final : public ActFeature {
    Q_OBJECT

public:
    explicit ContainerCommands(Workspace& workspace);

    std::vector<Action> actions() override;
    void fillPartMenu(QMenu& menu, const Part& part, QPoint at) override;
    void retranslate() override;

private:
    void copyToTerminal(const QStringList& paths);

    // Accept a pod or something that has pods. The first two accept a machine, too.
    void openShell(const Part& part, QPoint at);
    void openFiles(const Part& part);
    void openLog(const Part& part);
    std::optional<cluster::PodPicture> podOf(const Part& part);
    void addShell(const cluster::PodPicture& pod, const QString& container);
    ContainerShellPage* terminal(int number); // Adds its tab if needed.
    void addTerminal();
    void toggleMaximized();
    ContainerShellPage* addPage(const views::ObjectReference& pod, const QString& container);
    void closePage(QWidget* page);
    void closeAll();

    ContainerService& service_ = session().service<ContainerService>();
    DockPages* dock_ = workspace_.dock;
    views::FilesPage* files_;
    QVector<ContainerShellPage*> shells_;
    QToolButton* newTerminal_ = new QToolButton(workspace_.window);
    QMap<int, ContainerShellPage*> terminals_; // All but the first, by number.
};

} // namespace maqueta::app
