// What a person does to pods and to what makes them.
#include "api/names.h"
#include "api/system_objects.h"
#include "app/window/actions/acts.h"
#include "app/window/dialogs/popover.h"
#include "cluster/picture/pod_table.h"
#include "cluster/picture/pod_trouble.h"
#include "views/canvas/words.h"
#include "views/chrome/chrome.h"
#include "views/style/as_is.h"

#include <QFormLayout>
#include <QLineEdit>
#include <QMenu>
#include <QSpinBox>

#include <set>

namespace maqueta::app {

using views::Part;

namespace {

bool isOneOf(const QString& kind, std::initializer_list<const char*> kinds) {
    return std::any_of(kinds.begin(), kinds.end(),
                       [&](const char* each) { return kind == QLatin1String(each); });
}

// The copies and the image that a workload has now.
struct Present {
    int replicas = 1;
    QString image;
};
Present presentOf(const cluster::Picture* now, const Part& part) {
    if (!now) return {};
    const std::string ns = part.object.ns.toStdString(), name = part.object.name.toStdString();
    if (part.object.is(api::Kind::Deployment))
        for (const auto& d : now->deployments)
            if (d.ns == ns && d.name == name) return {d.replicas, QString::fromStdString(d.image)};
    for (const auto& w : now->workloads)
        if (w.ns == ns && w.name == name && w.kind == part.object.kind.toStdString())
            return {w.wanted, QString::fromStdString(w.image)};
    return {};
}

} // namespace

void Acts::fillPodMenu(QMenu& menu, const Part& part, QPoint at) {
    const std::string ns = part.object.ns.toStdString();
    const std::string name = part.object.name.toStdString();
    addEditEntry(menu, part, kubectl(tr("Edit…"), std::nullopt));
    fillImages(menu, part);
    fillInsides(menu, part, at);
    menu.addSeparator();
    menu.addAction(kubectl(tr("Delete the pod")), this, [=, this] {
        act(cluster::DeleteObject{"Pod", ns, name, {}});
    });
    menu.addAction(kubectl(tr("Delete the pod at once (grace period 0)")), this, [=, this] {
        act(cluster::DeleteObject{"Pod", ns, name, 0});
    });
    fillRequests(menu, part);
    fillPrograms(menu, part, at);
    const auto now = picture();
    const cluster::PodPicture* pod = now ? now->pod(ns, name) : nullptr;
    if (!pod || pod->workloadKind == "Pod") {
        menu.addAction(kubectl(tr("Expose…")), this, [=, this] { askExpose(part, at); });
        return;
    }
    const Part owner = views::objectPart(pod->workloadKind, pod->ns, pod->workload);
    views::addHeading(menu, QStringLiteral("%1 %2").arg(owner.object.kind, owner.object.name));
    fillWorkloadMenu(menu, owner, at, true);
}

void Acts::fillInsides(QMenu& menu, const Part& part, QPoint at) {
    menu.addAction(kubectl(tr("Open a shell") + QLatin1Char('\t') +
                               QKeySequence(shellKey).toString(QKeySequence::NativeText),
                           cluster::ExecInContainer{}),
                   this, [=, this] { Q_EMIT shellWanted(part, at); });
    menu.addAction(kubectl(tr("Files"), std::nullopt), this,
                   [=, this] { Q_EMIT filesWanted(part); });
    menu.addAction(kubectl(tr("Log"), std::nullopt), this, [=, this] { Q_EMIT logWanted(part); });
}

void Acts::fillImages(QMenu& menu, const Part& part) {
    const auto now = picture();
    if (!now) return;
    const std::string ns = part.object.ns.toStdString(), name = part.object.name.toStdString();
    std::set<std::string> images;
    const auto table = cluster::podTableOf(*now);
    for (const std::uint32_t index : table->unwell())
        if (const cluster::PodPicture& pod = now->pods[index];
            pod.trouble && pod.ns == ns &&
            (part.kind == Part::Kind::Pod ? pod.name : pod.workload) == name)
            images.insert(cluster::unpublishedImageOf(*pod.trouble));
    images.erase("");
    for (const std::string& image : images) {
        const QString text = tr("It exists: %1").arg(views::menuAsIs(views::toQString(image)));
        menu.addAction(hands(text, cluster::PublishImage{}), this,
                       [=, this] { act(cluster::PublishImage{image}); })
            ->setPriority(QAction::HighPriority);
    }
}

void Acts::fillWorkloadMenu(QMenu& menu, const Part& part, QPoint at, bool belowPod) {
    const QString& kind = part.object.kind;
    addEditEntry(menu, part, kubectl(tr("Edit…"), std::nullopt));
    if (views::makesPods(part.object))
        menu.addAction(kubectl(tr("Expose…")), this, [=, this] { askExpose(part, at); });
    if (part.object.is(api::Kind::Service) || part.object.isRouter())
        return fillTrafficMenu(menu, part, at);
    if (isOneOf(kind, {"Deployment", "StatefulSet", "ReplicaSet", "ReplicationController"}))
        menu.addAction(kubectl(tr("Scale…")), this, [=, this] { askScale(part, at); });
    if (isOneOf(kind, {"Deployment", "StatefulSet", "DaemonSet"})) {
        menu.addAction(kubectl(tr("Set image…")), this, [=, this] { askImage(part, at); });
        menu.addAction(kubectl(tr("Set an image that does not exist")), this, [=, this] {
            act(cluster::SetImage{.kind = kind.toStdString(),
                                  .ns = part.object.ns.toStdString(),
                                  .name = part.object.name.toStdString(),
                                  .container = {},
                                  .image = "nginx:does-not-exist"});
        });
    }
    if (kind == QLatin1String("Deployment"))
        menu.addAction(kubectl(tr("Undo the rollout") + QLatin1Char('\t') +
                               QKeySequence(undoRolloutKey).toString(QKeySequence::NativeText)),
                       this, [=, this] { undoRollout(part); });
    // A custom object may own pods, too.
    if (views::makesPods(part.object) || part.object.apiKind() == api::Kind::Other) {
        if (!belowPod) {
            fillImages(menu, part);
            fillInsides(menu, part, at);
        }
        fillBrowser(menu, part);
        fillRequests(menu, part);
        fillPrograms(menu, part, at);
    }
    menu.addAction(kubectl(tr("Delete the %1").arg(kind)), this, [=, this] { remove(part, at); });
}

void Acts::fillPrograms(QMenu& menu, const Part& part, QPoint at) {
    const bool whole = part.kind == Part::Kind::Object;
    menu.addAction(hands(whole ? tr("Load of all its pods…") : tr("Load of its container…")), this,
                   [=, this] { askUsage(part, at); });
    QMenu* below = menu.addMenu(hands(whole ? tr("Its programs…") : tr("Its program…")));
    using How = cluster::Misbehave::How;
    const std::pair<QString, How> ways[] = {{tr("stops answering: its probes fail"), How::Silent},
                                            {tr("answers slowly"), How::Slow},
                                            {tr("answers again"), How::Well},
                                            {tr("crashes"), How::Crash},
                                            {tr("runs out of memory"), How::OutOfMemory}};
    for (const auto& [text, how] : ways)
        below->addAction(text, this, [this, part, way = how] { misbehave(part, way); });
}

void Acts::misbehave(const Part& part, cluster::Misbehave::How how) {
    cluster::Misbehave what{
        .ns = part.object.ns.toStdString(), .pod = {}, .workload = {}, .container = {}, .how = how};
    (part.kind == Part::Kind::Object ? what.workload : what.pod) = part.object.name.toStdString();
    act(std::move(what));
}

void Acts::undoRollout(const Part& part) {
    const auto now = picture();
    if (!now) return;
    const std::string ns = part.object.ns.toStdString();
    std::string name = part.object.name.toStdString();
    if (part.kind == Part::Kind::Pod)
        if (const cluster::PodPicture* pod = now->pod(ns, name)) name = pod->workload;
    for (const auto& d : now->deployments)
        if (part && d.ns == ns && d.name == name)
            return act(cluster::UndoRollout{.ns = ns, .name = name});
    Q_EMIT refused(tr("Whose rollout? Select a pod of the Deployment first."));
}

void Acts::askScale(const Part& part, QPoint at) {
    auto* form = new Popover(tr("Scale %1").arg(part.object.name), tr("Scale"), window_);
    auto* replicas = form->number(0, 10'000, presentOf(picture().get(), part).replicas);
    form->form()->addRow(tr("Replicas"), replicas);
    form->onDone([=, this]() -> QString {
        act(cluster::ScaleObject{.kind = part.object.kind.toStdString(),
                                 .ns = part.object.ns.toStdString(),
                                 .name = part.object.name.toStdString(),
                                 .replicas = replicas->value()});
        return {};
    });
    form->openAt(at);
}

void Acts::askImage(const Part& part, QPoint at) {
    auto* form =
        new Popover(tr("Another image for %1").arg(part.object.name), tr("Set image"), window_);
    auto* image = new QLineEdit(presentOf(picture().get(), part).image, form);
    form->form()->addRow(tr("Image"), image);
    form->onDone([=, this]() -> QString {
        if (image->text().trimmed().isEmpty()) return tr("Which image?");
        act(cluster::SetImage{.kind = part.object.kind.toStdString(),
                              .ns = part.object.ns.toStdString(),
                              .name = part.object.name.toStdString(),
                              .container = {},
                              .image = image->text().trimmed().toStdString()});
        return {};
    });
    form->openAt(at);
}

void Acts::askUsage(const Part& part, QPoint at) {
    const bool whole = part.kind == Part::Kind::Object;
    auto* form = new Popover(tr("Load of %1").arg(part.object.name), tr("Set load"), window_);
    auto* cpu = form->number(0, 256'000, whole ? 1000 : 500, QStringLiteral(" m"));
    auto* memory = form->number(0, 4'000'000, 256, QStringLiteral(" Mi"));
    form->form()->addRow(whole ? tr("CPU used by all together") : tr("CPU used"), cpu);
    form->form()->addRow(whole ? tr("Memory used by each") : tr("Memory used"), memory);
    form->onDone([=, this]() -> QString {
        cluster::SetUsage load{.ns = part.object.ns.toStdString(),
                               .pod = {},
                               .container = {},
                               .cpuMilli = cpu->value(),
                               .memoryBytes = std::int64_t{memory->value()} << 20};
        (whole ? load.workload : load.pod) = part.object.name.toStdString();
        act(std::move(load));
        return {};
    });
    form->openAt(at);
}

// Its Deployment is the switch: a person with kubectl turns it on and off in the same way.
void Acts::askAutoscaler(QPoint at) {
    auto* form = new Popover(tr("When pods fit nowhere"), tr("Apply"), window_);
    auto* most = form->number(0, 1000, 3);
    most->setSpecialValueText(tr("none"));
    form->form()->addRow(tr("Order at most so many workers"), most);
    form->onDone([=, this]() -> QString {
        const std::string name(api::clusterAutoscalerName);
        if (most->value() > 0)
            act(cluster::ApplyObjects{.objects = {api::clusterAutoscaler(most->value())},
                                      .title = name});
        else
            act(cluster::DeleteObject{
                "Deployment", std::string(api::names::systemNamespace), name, {}});
        return {};
    });
    form->openAt(at);
}

} // namespace maqueta::app
