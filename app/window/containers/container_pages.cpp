#include "app/window/containers/container_pages.h"

#include "app/session/containers/container_service.h"
#include "app/window/containers/container_shell_page.h"
#include "views/canvas/drag/drop.h"
#include "views/canvas/words.h"
#include "views/chrome/chrome.h"
#include "views/style/as_is.h"

#include <QMenu>

namespace maqueta::app {
namespace {

views::Part partOfPod(const cluster::PodPicture& pod) {
    return views::objectPart("Pod", pod.ns, pod.name);
}

// The pods of one workload differ in the end of their names.
QString nameForTab(const QString& pod) {
    constexpr qsizetype longest = 22, tail = 6;
    return pod.size() <= longest ? pod : pod.left(longest - tail - 1) + u'…' + pod.right(tail);
}

} // namespace

ContainerPages::ContainerPages(Session& session, views::Dock* dock)
    : QObject(dock), session_(session), dock_(dock), files_(new views::FilesPage(dock)) {
    files_->hide();
    connect(files_, &views::FilesPage::wished, &session_.service<ContainerService>(),
            &ContainerService::lookAtFiles);
    connect(&session_.service<ContainerService>(), &ContainerService::filesRead, files_,
            &views::FilesPage::setFacts);
    connect(dock_, &views::Dock::closeWanted, this, &ContainerPages::closePage);
}

// A workload gives a pod that is ready, or else one that runs, or else its newest.
std::optional<cluster::PodPicture> ContainerPages::podOf(const views::Part& part) {
    const auto moment = session_.latest();
    if (!moment) return std::nullopt;
    const std::string ns = part.object.ns.toStdString(), name = part.object.name.toStdString();
    const std::string kind = part.object.kind.toStdString();
    const auto rank = [](const cluster::PodPicture& pod) {
        return std::tuple(pod.look == cluster::PodLook::Ready, pod.running, pod.created);
    };
    const cluster::PodPicture* best = nullptr;
    for (const cluster::PodPicture& pod : moment->frame.picture->pods) {
        const bool meant = kind == "Pod"              ? pod.name == name
                           : kind == pod.workloadKind ? pod.workload == name
                                                      : (kind == "ReplicaSet" || kind == "Job") &&
                                                            name.starts_with(pod.workload + '-') &&
                                                            pod.name.starts_with(name + '-');
        if (meant && pod.ns == ns && (!best || rank(pod) > rank(*best))) best = &pod;
    }
    if (best) return *best;
    Q_EMIT refused(kind == "Pod" || views::makesPods(part.object)
                       ? tr("%1 has no container at this moment.").arg(part.object.name)
                       : tr("Select a pod or a workload first."));
    return std::nullopt;
}

void ContainerPages::openShell(const views::Part& part, QPoint at) {
    using Container = cluster::ContainerPicture;
    const auto pod = podOf(part);
    if (!pod) return;
    std::vector<Container> open = pod->containers;
    std::erase_if(open, [](const Container& each) {
        return each.role == Container::Role::Init && each.state == Container::State::Done;
    });
    if (open.size() < 2) return addShell(*pod, open.empty() ? "" : views::toQString(open[0].name));
    QMenu menu(dock_->window());
    views::addHeading(menu, tr("In which container?"));
    for (const Container& each : open) {
        const QString name = views::toQString(each.name);
        const bool usual = each.role == Container::Role::Main;
        menu.addAction(usual ? name : name + '\t' + views::containerRole(each.role), this,
                       [&, name] { addShell(*pod, name); });
    }
    menu.exec(at);
}

void ContainerPages::addShell(const cluster::PodPicture& pod, const QString& container) {
    auto* page = new ContainerShellPage(session_, dock_);
    const views::Part owner = views::objectPart(pod.workloadKind, pod.ns, pod.workload);
    connect(page, &ContainerShellPage::anotherWanted, this, [this, page, owner] {
        const ShellWish before = page->wish();
        const cluster::PodPicture* same = nullptr;
        const auto moment = session_.latest();
        if (moment)
            same = moment->frame.picture->pod(before.pod.ns.toStdString(),
                                              before.pod.name.toStdString());
        // A workload has replaced a pod that has ended, or is about to.
        const auto next = same && same->running ? std::optional(*same) : podOf(owner);
        if (!next) return;
        page->open(partOfPod(*next).object, before.container);
        retranslate();
    });
    shells_.append(page);
    dock_->addPassingPage(page);
    page->open(partOfPod(pod).object, container);
    retranslate();
    dock_->open(page);
    page->setFocus();
}

void ContainerPages::openFiles(const views::Part& part) {
    const auto pod = podOf(part);
    if (!pod) return;
    files_->setPod(partOfPod(*pod).object);
    dock_->addPassingPage(files_);
    retranslate();
    dock_->open(files_);
    files_->setFocus();
}

void ContainerPages::openLog(const views::Part& part) {
    if (const auto pod = podOf(part)) Q_EMIT logWanted(partOfPod(*pod));
}

void ContainerPages::closePage(QWidget* page) {
    auto* shell = qobject_cast<ContainerShellPage*>(page);
    if (!shell && page != files_) return;
    dock_->removePage(page);
    if (!shell) return files_->setPod({});
    shells_.removeOne(shell);
    session_.service<ContainerService>().closeShell(shell->wish().id);
    shell->deleteLater();
}

void ContainerPages::closeAll() {
    closePage(files_);
    while (!shells_.isEmpty()) closePage(shells_.last());
}

void ContainerPages::retranslate() {
    dock_->setName(files_, tr("Files · %1").arg(nameForTab(files_->pod().name)));
    for (const ContainerShellPage* shell : std::as_const(shells_))
        dock_->setName(shell, tr("Shell · %1").arg(nameForTab(shell->wish().pod.name)));
}

} // namespace maqueta::app
