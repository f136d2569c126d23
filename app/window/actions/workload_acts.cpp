#include "app/window/actions/workload_acts.h"

#include "api/names.h"
#include "api/view/cluster_view.h"
#include "app/playback/player.h"
#include "app/window/actions/acts.h"
#include "app/window/dialogs/popover.h"
#include "picture/pod_table.h"
#include "picture/words/pod_trouble.h"
#include "story/wording/workload_results.h"
#include "views/canvas/controls/picture_buttons.h"
#include "views/canvas/words.h"
#include "views/style/as_is.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <QComboBox>
#include <QLineEdit>
#include <set>

namespace maqueta::app {

namespace {

constexpr QKeyCombination undoRolloutKey = Qt::CTRL | Qt::SHIFT | Qt::Key_U;

bool hasRollouts(const Part& part) {
    return api::info(part.object.apiKind()).workload.rollsOut;
}

// The copies and the image that a workload has now.
struct Present {
    int replicas = 1;
    QString image;
};
Present presentOf(const cluster::Picture* now, const Part& part) {
    if (!now) return {};
    const std::string ns = part.object.ns.toStdString(), name = part.object.name.toStdString();
    const cluster::WorkloadPicture* w = now->workload({part.object.kind.toStdString(), ns, name});
    return w ? Present{w->wanted, QString::fromStdString(w->image)} : Present{};
}

bool isPodOf(const Part& part, const cluster::PodPicture& pod) {
    return pod.ns == part.object.ns.toStdString() &&
           (part.kind == Part::Kind::Pod ? pod.name : pod.workload) ==
               part.object.name.toStdString();
}

std::shared_ptr<const cluster::Assumption> assumptionIn(const cluster::Picture* now,
                                                        const Part& part) {
    if (!now) return nullptr;

    const auto* own = now->pod(part.object.ns.toStdString(), part.object.name.toStdString());
    if (own && isPodOf(part, *own)) return own->assumption;

    const auto table = cluster::podTableOf(*now);
    for (const cluster::PodRun& run : table->runs())
        if (const cluster::PodPicture& pod = now->pods[run.first];
            pod.assumption && isPodOf(part, pod))
            return pod.assumption;
    return nullptr;
}

struct PodSizes {
    // For each container that keeps running, the action that would leave it as it is.
    std::vector<cluster::ResizePod> containers;
    bool guaranteed = false;
};

base::Result<PodSizes> sizesOf(const api::ClusterView& cluster, const std::string& ns,
                               const std::string& name) {
    const auto* pod = api::objectCast<api::Pod>(cluster.get(api::Kind::Pod, ns, name));
    if (!pod)
        return base::refusal({MAQUETA_TEXT("Refusals", "The API has no record of this pod.")});
    if (!api::podLevelResources(*pod->spec).empty())
        return base::refusal(
            {MAQUETA_TEXT("Refusals", "Maqueta does not resize a pod with resources at its own "
                                      "level. Kubernetes 1.36 does.")});
    const auto amount = [](const api::ResourceList& list, std::string_view resource) {
        return list.find(resource) ? list.find(resource)->text() : std::string();
    };
    std::vector<cluster::ResizePod> sizes;
    for (const auto* list : {&pod->spec->containers, &pod->spec->initContainers})
        for (const api::Container& c : *list)
            if (list == &pod->spec->containers || api::isSidecar(c))
                sizes.push_back({ns, name, c.name.str(), amount(c.requests, api::names::cpu),
                                 amount(c.requests, api::names::memory),
                                 amount(c.limits, api::names::cpu),
                                 amount(c.limits, api::names::memory)});
    return PodSizes{std::move(sizes), pod->status.qosClass == "Guaranteed"};
}

} // namespace

WorkloadActs::WorkloadActs(Workspace& workspace) : ActFeature(workspace) {
    connect(workspace.buttons, &views::PictureButtons::scaleWanted, this,
            [this](const Part& part, int by) {
                auto scale = aimedAt<cluster::ScaleObject>(part);
                scale.replicas = presentOf(picture().get(), part).replicas + by;
                if (scale.replicas >= 0) act(std::move(scale));
            });
}

std::vector<Action> WorkloadActs::actions() {
    return {{"undoRollout", tr("Undo the rollout"), {undoRolloutKey}, [this] {
                 undoRollout(selected());
             }}};
}

void WorkloadActs::fillPartMenu(QMenu& menu, const Part& part, QPoint at) {
    if (part.kind == Part::Kind::Object) fillRollouts(menu, part, at);
    if (hasPods(part)) {
        fillImages(menu, part);
        fillTroubles(*menu.addMenu(hands(tr("Break"), std::nullopt)), part, at);
    }
    if (part.kind == Part::Kind::Pod) fillPodMenu(menu, part, at);
    if (part.kind != Part::Kind::Object) return;
    addAct(menu, kubectl(tr("Delete the %1").arg(part.object.kind)),
           aimedAt<cluster::DeleteObject>(part));
}

void WorkloadActs::fillPodMenu(QMenu& menu, const Part& part, QPoint at) {
    const std::string ns = part.object.ns.toStdString(), name = part.object.name.toStdString();
    const auto now = picture();
    if (now && now->version.has(api::Feature::InPlacePodVerticalScaling))
        menu.addAction(kubectl(tr("Resize…")), this, [=, this] { askSize(part, at); });
    else
        menu.addAction(kubectl(tr("Resize (from Kubernetes 1.33 on)")))->setEnabled(false);
    QMenu* deletions = menu.addMenu(kubectl(tr("Delete")));
    addAct(*deletions, kubectl(tr("Delete the pod")), cluster::DeleteObject{"Pod", ns, name, {}});
    addAct(*deletions, kubectl(tr("Delete without grace period")),
           cluster::DeleteObject{"Pod", ns, name, 0});
    const cluster::PodPicture* pod = now ? now->pod(ns, name) : nullptr;
    if (!pod || pod->workloadKind == "Pod") return;
    const Part owner = views::objectPart(pod->workloadKind, pod->ns, pod->workload);
    addAct(*deletions, kubectl(tr("Delete its %1").arg(owner.object.kind)),
           aimedAt<cluster::DeleteObject>(owner));
    menu.addSeparator();
    workspace_.acts->fillMenu(
        *menu.addMenu(views::menuAsIs(owner.object.kind + ' ' + owner.object.name)), owner, at);
}

void WorkloadActs::fillRollouts(QMenu& menu, const Part& part, QPoint at) {
    if (api::info(part.object.apiKind()).workload.scales())
        menu.addAction(kubectl(tr("Scale…")), this, [=, this] { askScale(part, at); })
            ->setPriority(QAction::HighPriority);
    if (hasRollouts(part))
        menu.addAction(kubectl(tr("Set image…")), this, [=, this] { askImage(part, at); })
            ->setPriority(QAction::HighPriority);
    if (part.object.is(api::Kind::Deployment))
        menu.addAction(kubectl(withKey(tr("Undo the rollout"), undoRolloutKey)), this,
                       [=, this] { undoRollout(part); });
}

void WorkloadActs::fillImages(QMenu& menu, const Part& part) {
    const auto now = picture();
    if (!now) return;
    std::set<std::string> images;
    const auto table = cluster::podTableOf(*now);
    for (const std::uint32_t index : table->unwell())
        if (const cluster::PodPicture& pod = now->pods[index]; pod.trouble && isPodOf(part, pod))
            images.insert(cluster::unpublishedImageOf(*pod.trouble));
    images.erase("");
    for (const std::string& image : images) {
        const QString text = tr("It exists: %1").arg(views::menuAsIs(views::toQString(image)));
        addAct(menu, hands(text, cluster::PublishImage{}), cluster::PublishImage{image})
            ->setPriority(QAction::HighPriority);
    }
}

void WorkloadActs::fillFlaws(QMenu& menu, const Part& part, const cluster::Assumption& assumed) {
    using How = cluster::Misbehave::How;
    const std::pair<QString, How> ways[] = {{tr("Its image cannot be pulled"), How::NoImage},
                                            {tr("Its probes always fail"), How::FailsProbes},
                                            {tr("Its program always crashes"), How::KeepsCrashing}};
    for (const auto& [text, how] : ways) {
        auto flaw = aimedAt<cluster::Misbehave>(part);
        flaw.container = assumed.container;
        flaw.how = how;
        if (how != How::FailsProbes || assumed.isProbed) addAct(menu, hands(text), flaw);
    }
}

void WorkloadActs::prepare(const Moment& moment, Display& display) {
    const bool showsConclusion = display.frame.caption == moment.conclusion && moment.story;
    if (!showsConclusion || !display.offer.isEmpty() || moment.frame.teaches || moment.exercise ||
        moment.comparison)
        return;

    const cluster::PodPicture* pod = story::assumedPodOf(*moment.story, *display.frame.picture);
    if (!pod) return;

    display.offer = tr("Let it fail…");
    display.takeOffer = [this, owner = views::objectPart(pod->workloadKind, pod->ns, pod->workload),
                         assumed = pod->assumption] {
        auto* menu = new QMenu(workspace_.window);
        menu->setAttribute(Qt::WA_DeleteOnClose);
        fillFlaws(*menu, owner, *assumed);
        sign(*menu);
        menu->popup(QCursor::pos() - QPoint(0, menu->sizeHint().height()));
    };
}

void WorkloadActs::fillTroubles(QMenu& menu, const Part& part, QPoint at) {
    using How = cluster::Misbehave::How;
    const std::pair<QString, How> ways[] = {{tr("Stops answering"), How::Silent},
                                            {tr("Answers slowly"), How::Slow},
                                            {tr("Answers again"), How::Well},
                                            {tr("Program crashes"), How::Crash},
                                            {tr("Out of memory"), How::OutOfMemory}};
    for (const auto& [text, how] : ways) {
        auto trouble = aimedAt<cluster::Misbehave>(part);
        trouble.how = how;
        addAct(menu, hands(text), trouble);
    }
    if (const auto assumed = assumptionIn(picture().get(), part)) fillFlaws(menu, part, *assumed);
    menu.addAction(hands(tr("Set the load…")), this, [=, this] { askUsage(part, at); });
    if (!hasRollouts(part)) return;
    addAct(menu, kubectl(tr("Set a missing image")), imageChange(part, "nginx:does-not-exist"));
}

bool WorkloadActs::use(const Drop& drop) {
    const auto* trouble = std::get_if<views::Trouble>(&drop.item);
    const bool crashes = drop.item == views::DragItem(views::Tool::Crash) && hasPods(drop.target);
    if (trouble || crashes)
        misbehave(drop.target, trouble ? trouble->how : cluster::Misbehave::How::Crash);
    return trouble || crashes;
}

void WorkloadActs::misbehave(const Part& part, cluster::Misbehave::How how) {
    auto what = aimedAt<cluster::Misbehave>(part);
    what.how = how;
    act(std::move(what));
}

void WorkloadActs::undoRollout(const Part& part) {
    const auto now = picture();
    if (!now) return;
    const std::string ns = part.object.ns.toStdString();
    std::string name = part.object.name.toStdString();
    if (part.kind == Part::Kind::Pod)
        if (const cluster::PodPicture* pod = now->pod(ns, name)) name = pod->workload;
    if (part && now->workload({"Deployment", ns, name}))
        return act(cluster::UndoRollout{.ns = ns, .name = name});
    refuse(tr("Whose rollout? Select a pod of the Deployment first."));
}

void WorkloadActs::askScale(const Part& part, QPoint at) {
    auto* form = new Popover(tr("Scale %1").arg(part.object.name), tr("Scale"), workspace_.window);
    auto* replicas =
        form->addNumber(tr("Replicas"), 0, 10'000, presentOf(picture().get(), part).replicas);
    form->onAccept([=, this] {
        auto scale = aimedAt<cluster::ScaleObject>(part);
        scale.replicas = replicas->value();
        act(scale);
    });
    form->openAt(at);
}

cluster::SetImage WorkloadActs::imageChange(const Part& part, const std::string& image) {
    auto change = aimedAt<cluster::SetImage>(part);
    change.image = image;
    return change;
}

void WorkloadActs::askImage(const Part& part, QPoint at) {
    auto* form = new Popover(tr("Another image for %1").arg(part.object.name), tr("Set image"),
                             workspace_.window);
    auto* image = new QLineEdit(presentOf(picture().get(), part).image, form);
    form->form()->addRow(tr("Image"), image);
    form->onDone([=, this]() -> QString {
        if (image->text().trimmed().isEmpty()) return tr("Which image?");
        act(imageChange(part, image->text().trimmed().toStdString()));
        return {};
    });
    form->openAt(at);
}

void WorkloadActs::askSize(const Part& part, QPoint at) {
    session().ask(
        [ns = part.object.ns.toStdString(),
         name = part.object.name.toStdString()](const Player& player) {
            return sizesOf(player.history().world().storeRoot(), ns, name);
        },
        this,
        [=, this](const base::Result<PodSizes>& sizes) {
            if (!sizes) return refuse(views::sentenceText(base::sentenceOf(sizes.error())));
            showSizeForm(part, sizes->containers, sizes->guaranteed, at);
        });
}

void WorkloadActs::showSizeForm(const Part& part, const std::vector<cluster::ResizePod>& sizes,
                                bool guaranteed, QPoint at) {
    using cluster::ResizePod;
    auto* form =
        new Popover(tr("Resize %1").arg(part.object.name), tr("Resize"), workspace_.window);
    auto* containers = new QComboBox(form);
    form->form()->addRow(tr("Container"), containers);
    std::vector<std::pair<QLineEdit*, std::string ResizePod::*>> fields;
    for (const auto& [label, amount] : {std::pair(tr("CPU request"), &ResizePod::cpu),
                                        {tr("CPU limit"), &ResizePod::cpuLimit},
                                        {tr("Memory request"), &ResizePod::memory},
                                        {tr("Memory limit"), &ResizePod::memoryLimit}}) {
        fields.emplace_back(new QLineEdit(form), amount);
        form->form()->addRow(label, fields.back().first);
    }

    // The fields show one container at a time. `wanted` keeps what was typed for each.
    const auto wanted = std::make_shared<std::vector<ResizePod>>(sizes);
    const auto chosen = [=]() -> ResizePod& {
        return wanted->at(static_cast<std::size_t>(containers->currentIndex()));
    };
    for (const auto& entry : fields)
        connect(entry.first, &QLineEdit::textChanged, form, [=](const QString& text) {
            chosen().*entry.second = text.trimmed().toStdString();
        });
    connect(containers, &QComboBox::currentIndexChanged, form, [=] {
        for (const auto& [field, amount] : fields)
            field->setText(views::toQString(chosen().*amount));
    });
    for (const ResizePod& size : sizes) containers->addItem(views::toQString(size.container));
    if (guaranteed)
        form->addWords(
            tr("This pod is Guaranteed, so each request has to stay equal to its limit."));

    form->onDone([=, this]() -> QString {
        for (std::size_t i = 0; i < sizes.size(); ++i)
            for (const auto& [field, amount] : fields) {
                const std::string& typed = wanted->at(i).*amount;
                if (typed == sizes[i].*amount || base::Quantity::parse(typed)) continue;
                containers->setCurrentIndex(static_cast<int>(i));
                field->setFocus();
                return typed.empty()
                           ? tr("A request or a limit cannot be removed in place.")
                           : tr("Write an amount such as 250m or 2 for CPU, and 256Mi for memory.");
            }

        for (std::size_t i = 0; i < sizes.size(); ++i)
            if (wanted->at(i) != sizes[i]) act(wanted->at(i));
        return {};
    });

    form->openAt(at);
    fields.front().first->setFocus();
    fields.front().first->selectAll();
}

void WorkloadActs::askUsage(const Part& part, QPoint at) {
    const bool whole = part.kind == Part::Kind::Object;
    auto* form =
        new Popover(tr("Load of %1").arg(part.object.name), tr("Set load"), workspace_.window);
    auto* cpu = form->addNumber(whole ? tr("CPU used by all together") : tr("CPU used"), 0, 256'000,
                                whole ? 1000 : 500, QStringLiteral(" m"));
    auto* memory = form->addNumber(whole ? tr("Memory used by each") : tr("Memory used"), 0,
                                   4'000'000, 256, QStringLiteral(" Mi"));
    form->onAccept([=, this] {
        auto load = aimedAt<cluster::SetUsage>(part);
        load.cpuMilli = cpu->value();
        load.memoryBytes = std::int64_t{memory->value()} << 20;
        act(load);
    });
    form->openAt(at);
}

} // namespace maqueta::app
