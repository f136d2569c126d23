// This file leads to the insides of containers, and has the switch for reading their commands.
#include "app/window/containers/browser_button.h"
#include "app/window/containers/container_pages.h"
#include "app/window/dialogs/popover.h"
#include "app/window/main_window.h"
#include "app/window/panels/status_line.h"

namespace maqueta::app {

void MainWindow::connectContainers() {
    containers_ = new ContainerPages(session_, dock_);
    connect(acts_, &Acts::shellWanted, containers_, &ContainerPages::openShell);
    connect(acts_, &Acts::filesWanted, containers_, &ContainerPages::openFiles);
    connect(acts_, &Acts::logWanted, containers_, &ContainerPages::openLog);
    connect(files_, &DocumentFiles::opened, containers_, &ContainerPages::closeAll);
    connect(containers_, &ContainerPages::refused, this,
            [this](const QString& why) { caption_->notify(why, true); });
    connect(containers_, &ContainerPages::logWanted, this, [this](const views::Part& pod) {
        if (pod != inspected_) goToPart(pod);
        inspector_->show();
        inspector_->showLogs();
    });
    browserPorts_ = new BrowserButton(session_, this);
    status_->addButton(browserPorts_);
    connect(browserPorts_, &BrowserButton::told, this,
            [this](const QString& what) { caption_->notify(what, false); });
}

bool MainWindow::readsCommands() const {
    const auto moment = session_.latest();
    return !moment || moment->readsCommands;
}

// It costs the way back in time, so the person is asked.
void MainWindow::askAboutCommands() {
    const bool reads = !readsCommands();
    auto* form = new Popover(tr("Containers do what their command says"),
                             reads ? tr("Turn it on") : tr("Turn it off"), this);
    auto* words = new QLabel(
        (reads ? tr("Containers that start from here on run their command. One that would fail on "
                    "a real cluster fails here, too.")
               : tr("Containers that start from here on do not run their command. The model "
                    "assumes that they work.")) +
            "\n\n" +
            tr("The cluster goes on from this moment. What came before can still be read, but "
               "not played or undone."),
        form);
    words->setWordWrap(true);
    form->form()->addRow(words);
    form->onDone([this, reads] {
        session_.setReadsCommands(reads);
        return QString();
    });
    form->openOver(*this);
}

} // namespace maqueta::app
