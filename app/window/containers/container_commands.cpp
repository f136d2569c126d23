#include "app/window/containers/container_commands.h"

#include "app/window/containers/container_shell_page.h"
#include "app/window/dialogs/common.h"
#include "app/window/dialogs/popover.h"
#include "app/window/files/document_files.h"
#include "app/window/frame/selection.h"
#include "app/window/panels/dock_pages.h"
#include "app/window/panels/window_layout.h"
#include "node/machine_files.h"
#include "views/canvas/drag/drop.h"
#include "views/canvas/words.h"
#include "views/chrome/chrome.h"
#include "views/inspector/inspector.h"
#include "views/style/as_is.h"

#include <QFileDialog>
#include <QMenu>

namespace maqueta::app {
namespace {

constexpr QKeyCombination shellKey = Qt::CTRL | Qt::Key_T;

Part partOfPod(const cluster::PodPicture& pod) {
    return views::objectPart("Pod", pod.ns, pod.name);
}

// Stands for the machine of a part wherever a pod is expected.
views::ObjectReference machineAsPod(const Part& part) {
    return views::objectPart("Pod", "default",
                             std::string(cluster::machinePrefix) + part.machine.toStdString())
        .object;
}

bool isOnMachine(const Part& part) {
    return part.kind == Part::Kind::Machine || part.kind == Part::Kind::Process;
}

// The pods of one workload differ in the end of their names.
QString nameForTab(const QString& pod) {
    constexpr qsizetype longest = 22, tail = 6;
    return pod.size() <= longest ? pod : pod.left(longest - tail - 1) + u'…' + pod.right(tail);
}

} // namespace

ContainerCommands::ContainerCommands(Workspace& workspace)
    : ActFeature(workspace), files_(new views::FilesPage(dock_)) {
    files_->hide();
    connect(files_, &views::FilesPage::wished, &service_, &ContainerService::lookAtFiles);
    connect(&service_, &ContainerService::filesRead, files_, &views::FilesPage::setFacts);
    connect(files_, &views::FilesPage::saveWanted, this,
            [this](const QString& path, const QString& text) {
                act(cluster::ExecInContainer{.pod = files_->pod().name.toStdString(),
                                             .command = {"sh", "-c", "printf %s \"$1\" > \"$0\"",
                                                         path.toStdString(), text.toStdString()}});
            });
    // After reopening, FileEditors shows these texts.
    workspace.files->typed().add(
        {.texts = [this] { return files_->typedTexts(); },
         .setTexts = [this](const document::TypedTexts&) { files_->forgetTypedTexts(); }});
    connect(&service_, &ContainerService::terminalFound, this, &ContainerCommands::terminal);
    connect(newTerminal_, &QToolButton::clicked, this, &ContainerCommands::addTerminal);
    dock_->addBesideTabs(newTerminal_);
    newTerminal_->setStyleSheet(QStringLiteral("font-size: 20px; padding: 0 8px"));
    newTerminal_->hide();
    connect(dock_, &views::Dock::pageChanged, this, [this] {
        newTerminal_->setVisible(qobject_cast<ContainerShellPage*>(dock_->openPage()) != nullptr);
        retranslate();
    });

    connect(dock_, &views::Dock::closeWanted, this, &ContainerCommands::closePage);
    connect(workspace.files, &DocumentFiles::opened, this, &ContainerCommands::closeAll);
}

void ContainerCommands::toggleMaximized() {
    if (dock_->isHidden()) workspace_.registry->action("terminal")->trigger();
    workspace_.layout->setDockMaximized(!workspace_.layout->isDockMaximized());
}

std::vector<Action> ContainerCommands::actions() {
    return {
        {"openShell",
         tr("Shell in a pod"),
         {shellKey},
         [this] { openShell(selected(), centre()); }},
        {"newTerminal", tr("New terminal"), {}, [this] { addTerminal(); }},
        {"maximizeTerminal",
         tr("Maximize the terminal"),
         {Qt::CTRL | Qt::SHIFT | Qt::Key_M},
         [this] { toggleMaximized(); },
         [this] { return workspace_.layout->isDockMaximized(); }},
        {"podFiles", tr("Files of a pod"), {}, [this] { openFiles(selected()); }},
        {"podLog",
         tr("Log of a pod"),
         {Qt::CTRL | Qt::SHIFT | Qt::Key_L},
         [this] { openLog(selected()); }},
        {"copyFilesIn",
         tr("Files to the terminal…"),
         {},
         [this] {
             copyToTerminal(
                 QFileDialog::getOpenFileNames(workspace_.window, tr("Copy to the terminal")));
         }},
        {"copyFolderIn",
         tr("A folder to the terminal…"),
         {},
         [this] { copyToTerminal({askFolder(workspace_.window, tr("Copy to the terminal"))}); }},
    };
}

void ContainerCommands::fillPartMenu(QMenu& menu, const Part& part, QPoint at) {
    if (part.kind == Part::Kind::Machine) {
        menu.addAction(hands(withKey(tr("Open a shell"), shellKey), cluster::ExecInContainer{}),
                       this, [=, this] { openShell(part, at); });
        menu.addAction(hands(tr("Files"), cluster::ExecInContainer{}), this,
                       [=, this] { openFiles(part); });
    }
    if (!hasPods(part)) return;
    menu.addAction(kubectl(tr("Logs"), std::nullopt), this, [=, this] { openLog(part); });

    // A workload's menu is full.
    const bool isPod = part.kind == Part::Kind::Pod;
    QMenu& ofPod = isPod ? menu : *menu.addMenu(kubectl(tr("In a pod"), std::nullopt));
    ofPod.addAction(kubectl(withKey(tr("Open a shell"), shellKey), cluster::ExecInContainer{}),
                    this, [=, this] { openShell(part, at); });
    ofPod.addAction(kubectl(tr("Files"), std::nullopt), this, [=, this] { openFiles(part); });
}

void ContainerCommands::copyToTerminal(const QStringList& paths) {
    if (paths.value(0).isEmpty()) return;
    dock_->showPage(DockPages::Page::Terminal);
    dock_->terminal()->copyIn(paths);
}

// A workload gives a pod that is ready, or else one that runs, or else its newest.
std::optional<cluster::PodPicture> ContainerCommands::podOf(const Part& part) {
    const auto now = picture();
    if (!now) return std::nullopt;
    const std::string ns = part.object.ns.toStdString(), name = part.object.name.toStdString();
    const std::string kind = part.object.kind.toStdString();
    const auto rank = [](const cluster::PodPicture& pod) {
        return std::tuple(pod.look == cluster::PodLook::Ready, pod.running, pod.created);
    };
    const cluster::PodPicture* best = nullptr;
    for (const cluster::PodPicture& pod : now->pods) {
        const bool meant =
            kind == "Pod" ? pod.name == name
            : kind == pod.workloadKind
                ? pod.workload == name
                : api::info(pod.workloadKind).workload.makes == part.object.apiKind() &&
                      pod.name.starts_with(name + '-');
        if (meant && pod.ns == ns && (!best || rank(pod) > rank(*best))) best = &pod;
    }
    if (best) return *best;
    refuse(kind == "Pod" || views::makesPods(part.object)
               ? tr("%1 has no container at this moment.").arg(part.object.name)
               : tr("Select a pod or a workload first."));
    return std::nullopt;
}

void ContainerCommands::openShell(const Part& part, QPoint at) {
    using Container = cluster::ContainerPicture;
    if (isOnMachine(part)) {
        ContainerShellPage* page = addPage(machineAsPod(part), {});
        connect(page, &ContainerShellPage::anotherWanted, this,
                [page, part] { page->open(machineAsPod(part), {}); });
        return;
    }
    const auto pod = podOf(part);
    if (!pod) return;
    std::vector<Container> open = pod->containers;
    std::erase_if(open, [](const Container& each) {
        return each.role == Container::Role::Init && each.state == Container::State::Done;
    });
    if (open.size() < 2) return addShell(*pod, open.empty() ? "" : views::toQString(open[0].name));
    QMenu menu(workspace_.window);
    views::addHeading(menu, tr("In which container?"));
    for (const Container& each : open) {
        const QString name = views::toQString(each.name);
        const bool usual = each.role == Container::Role::Main;
        menu.addAction(usual ? name : name + '\t' + views::containerRole(each.role), this,
                       [&, name] { addShell(*pod, name); });
    }
    menu.exec(at);
}

void ContainerCommands::addShell(const cluster::PodPicture& pod, const QString& container) {
    ContainerShellPage* page = addPage(partOfPod(pod).object, container);
    const Part owner = views::objectPart(pod.workloadKind, pod.ns, pod.workload);
    connect(page, &ContainerShellPage::anotherWanted, this, [this, page, owner] {
        const ShellRequest before = page->request();
        const auto now = picture();
        const cluster::PodPicture* same =
            now ? now->pod(before.pod.ns.toStdString(), before.pod.name.toStdString()) : nullptr;
        // A workload has replaced a pod that has ended, or is about to.
        const auto next = same && same->running ? std::optional(*same) : podOf(owner);
        if (!next) return;
        page->open(partOfPod(*next).object, before.container);
        retranslate();
    });
}

ContainerShellPage* ContainerCommands::addPage(const views::ObjectReference& pod,
                                               const QString& container) {
    auto* page = new ContainerShellPage(session(), dock_);
    shells_.append(page);
    dock_->addPassingPage(page);
    page->open(pod, container);
    retranslate();
    dock_->open(page);
    page->setFocus();
    return page;
}

ContainerShellPage* ContainerCommands::terminal(int number) {
    if (terminals_.contains(number)) return terminals_[number];

    auto* page = terminals_[number] = new ContainerShellPage(session(), dock_);
    dock_->addPassingPage(page);
    page->becomeTerminal(number);

    retranslate();
    return page;
}

void ContainerCommands::addTerminal() {
    int number = 2;
    while (terminals_.contains(number)) ++number;
    if (number > cluster::mostTerminals)
        return refuse(
            tr("There can be %1 terminals. Close one first.").arg(cluster::mostTerminals));

    dock_->open(terminal(number));
    terminal(number)->setFocus();
}

void ContainerCommands::openFiles(const Part& part) {
    if (isOnMachine(part))
        files_->setPod(machineAsPod(part), views::toQString(node::manifestsFolder));
    else if (const auto pod = podOf(part))
        files_->setPod(partOfPod(*pod).object);
    else
        return;
    dock_->addPassingPage(files_);
    retranslate();
    dock_->open(files_);
    files_->setFocus();
}

void ContainerCommands::openLog(const Part& part) {
    if (const auto pod = podOf(part)) {
        workspace_.selection->showDetails(partOfPod(*pod));
        workspace_.inspector->showLogs();
    }
}

void ContainerCommands::closePage(QWidget* page) {
    auto* shell = qobject_cast<ContainerShellPage*>(page);
    if (!shell && page != files_) return;
    dock_->removePage(page);
    if (!shell) return files_->setPod({});
    shells_.removeOne(shell);
    terminals_.remove(terminals_.key(shell));
    service_.closeShell(shell->request().id);
    shell->deleteLater();
}

void ContainerCommands::closeAll() {
    closePage(files_);
    while (!shells_.isEmpty()) closePage(shells_.last());
}

void ContainerCommands::retranslate() {
    newTerminal_->setText(QStringLiteral("+"));
    newTerminal_->setToolTip(tr("New terminal"));
    newTerminal_->setAccessibleName(tr("New terminal"));

    for (const auto& [number, page] : terminals_.toStdMap())
        dock_->setName(page, tr("Terminal %1").arg(number));
    dock_->setName(files_, tr("Files · %1").arg(nameForTab(files_->pod().name)));
    for (const ContainerShellPage* shell : std::as_const(shells_))
        dock_->setName(shell, tr("Shell · %1").arg(nameForTab(shell->request().pod.name)));
}

} // namespace maqueta::app
