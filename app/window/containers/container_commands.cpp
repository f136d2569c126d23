#include "app/window/containers/container_commands.h"

#include "app/window/containers/container_pages.h"
#include "app/window/dialogs/popover.h"
#include "app/window/files/document_files.h"
#include "app/window/frame/selection.h"
#include "app/window/panels/dock_pages.h"
#include "app/window/panels/window_layout.h"
#include "views/inspector/inspector.h"

namespace maqueta::app {
namespace {

constexpr QKeyCombination shellKey = Qt::CTRL | Qt::Key_T;

} // namespace

ContainerCommands::ContainerCommands(Workspace& workspace)
    : ActFeature(workspace), pages_(new ContainerPages(session(), workspace.dock)) {
    connect(workspace.files, &DocumentFiles::opened, pages_, &ContainerPages::closeAll);
    connect(pages_, &ContainerPages::refused, this, &ContainerCommands::refuse);
    connect(pages_, &ContainerPages::logWanted, this, [this](const views::Part& pod) {
        workspace_.selection->showDetails(pod);
        workspace_.inspector->showLogs();
    });
}

std::vector<Action> ContainerCommands::actions() {
    return {
        {"openShell",
         tr("Shell in a pod"),
         {shellKey},
         [this] { pages_->openShell(selected(), centre()); }},
        {"podFiles", tr("Files of a pod"), {}, [this] { pages_->openFiles(selected()); }},
        {"podLog",
         tr("Log of a pod"),
         {Qt::CTRL | Qt::SHIFT | Qt::Key_L},
         [this] { pages_->openLog(selected()); }},
        {"readsCommands",
         tr("Run container commands"),
         {},
         [this] { askAboutCommands(); },
         [this] { return readsCommands(); }},
    };
}

void ContainerCommands::fillPartMenu(QMenu& menu, const views::Part& part, QPoint at) {
    if (!hasPods(part)) return;
    menu.addAction(kubectl(tr("Logs"), std::nullopt), this, [=, this] { pages_->openLog(part); });
    menu.addAction(kubectl(withKey(tr("Open a shell"), shellKey), cluster::ExecInContainer{}), this,
                   [=, this] { pages_->openShell(part, at); });
    menu.addAction(kubectl(tr("Files"), std::nullopt), this,
                   [=, this] { pages_->openFiles(part); });
}

void ContainerCommands::retranslate() {
    pages_->retranslate();
}

bool ContainerCommands::readsCommands() const {
    const auto moment = session().latest();
    return !moment || moment->readsCommands;
}

// It costs the way back in time, so the person is asked.
void ContainerCommands::askAboutCommands() {
    const bool reads = !readsCommands();
    auto* form = new Popover(tr("Run container commands"),
                             reads ? tr("Turn it on") : tr("Turn it off"), workspace_.window);
    form->addWords(
        (reads ? tr("Containers that start from here on run their command. One that would fail on "
                    "a real cluster fails here, too.")
               : tr("Containers that start from here on do not run their command. The model "
                    "assumes that they work.")) +
        "\n\n" +
        tr("The cluster goes on from this moment. What came before can still be read, but "
           "not played or undone."));
    form->onDone([this, reads] {
        session().setReadsCommands(reads);
        return QString();
    });
    form->openOver(*workspace_.window);
}

} // namespace maqueta::app
