#include "app/window/actions/object_acts.h"

#include "api/view/manifests.h"
#include "app/input/built_in_files.h"
#include "app/session/previews/drop_preview.h"
#include "app/window/dialogs/import_review.h"
#include "app/window/dialogs/popover.h"
#include "app/window/dialogs/workload_form.h"
#include "app/window/files/document_files.h"
#include "app/window/frame/view_commands.h"
#include "application/editing/expose.h"
#include "application/wiring/wire.h"
#include "manifest/manifest.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/drag/drop.h"
#include "views/canvas/object_ids.h"
#include "views/canvas/words.h"
#include "views/palette/palette_entries.h"
#include "views/style/trace_words.h"

#include <QComboBox>
#include <QFileDialog>

namespace maqueta::app {

namespace {

constexpr int highestPort = 65'535;

// A pod that names its node passes the Scheduler by.
void pinToNode(base::Json& workload, const std::string& node) {
    workload[base::Json::json_pointer(api::templateOf(workload).pointer)]["spec"]["nodeName"] =
        node;
}

QComboBox* serviceTypes(QWidget* parent) {
    auto* box = new QComboBox(parent);
    box->addItem(ObjectActs::tr("ClusterIP: inside the cluster"), "ClusterIP");
    box->addItem(ObjectActs::tr("NodePort: on every node, too"), "NodePort");
    box->addItem(ObjectActs::tr("LoadBalancer: from outside"), "LoadBalancer");
    return box;
}

// Returns no part if no visitors come to a Deployment.
Part visitedWorkloadOf(const cluster::Picture& now) {
    for (const application::ObjectId& id : views::servicesWithVisitors(now))
        for (const cluster::WorkloadPicture& workload : now.workloads)
            if (const auto* service = now.service(id.ns, id.name);
                service && workload.isDeployment() && service->leadsTo(workload.ns, workload.name))
                return views::objectPart("Deployment", workload.ns, workload.name);
    return {};
}

} // namespace

ObjectActs::ObjectActs(Workspace& workspace) : ActFeature(workspace) {
    connect(workspace.canvas, &views::CanvasView::dragBegan, this,
            [this](const views::DragItem& item) {
                const auto* object = std::get_if<views::NewObject>(&item);
                const auto moment = session().latest();
                if (!object || !moment || !views::isWorkload(item)) return;
                const auto preview = [moment, object = *object](const Player& player) {
                    return previewDrop(player.history().world(), moment->frame, object);
                };
                session().ask(preview, this,
                              std::bind_front(&views::CanvasView::setOpinions, workspace_.canvas));
            });
}

std::vector<Action> ObjectActs::actions() {
    const Action::Test mayApply = allowed(cluster::ApplyObjects{});
    return {
        {"deployApp",
         tr("Deploy an app…"),
         {},
         [this] { askWorkload("Deployment"); },
         {},
         mayApply},
        Action::provider("kinds", [this](QMenu& menu) { fillKinds(menu); }),
        {"applyFiles", tr("Apply files…"), {}, [this] { askFiles(); }, {}, mayApply},
        {"expose", tr("Expose a workload…"), {}, [this] { askExpose(selected(), centre()); }},
    };
}

// A submenu for each group of the palette that has kinds or examples.
void ObjectActs::fillKinds(QMenu& menu) {
    for (const views::PaletteGroup& group : views::paletteGroups()) {
        QMenu* below = nullptr;
        for (const views::PaletteEntry& entry : group.entries) {
            const views::DragItem item = views::itemNamed(entry.item);
            if (!std::holds_alternative<views::NewObject>(item) &&
                !std::holds_alternative<views::Example>(item))
                continue;
            if (!below) below = menu.addMenu(kubectl(group.name));
            const auto* object = std::get_if<views::NewObject>(&item);
            if (object && api::info(object->kind).hasPods())
                below->addAction(entry.name + u'…', this,
                                 [this, kind = std::string(object->kind)] { askWorkload(kind); });
            else
                below->addAction(entry.name, this, [this, item] { use({item, {}, centre()}); });
        }
    }
    sign(menu);
}

// The menu of a pod's workload has it for the pods that have one.
void ObjectActs::fillPartMenu(QMenu& menu, const Part& part, QPoint at) {
    const auto now = picture();
    const auto* pod = now && part.kind == Part::Kind::Pod
                          ? now->pod(part.object.ns.toStdString(), part.object.name.toStdString())
                          : nullptr;
    if (pod ? pod->workloadKind == "Pod"
            : part.kind == Part::Kind::Object && views::makesPods(part.object))
        menu.addAction(kubectl(tr("Expose…")), this, [=, this] { askExpose(part, at); });
}

bool ObjectActs::use(const Drop& drop) {
    if (const auto* object = std::get_if<views::NewObject>(&drop.item))
        create(object->kind, drop.target, drop.pinned ? drop.target.machine : QString());
    else if (const auto* example = std::get_if<views::Example>(&drop.item))
        applyExample(example->name);
    else
        return false;
    return true;
}

bool ObjectActs::remove(const Part& part, QPoint) {
    if (part.kind != Part::Kind::Pod && part.kind != Part::Kind::Object) return false;
    act(aimedAt<cluster::DeleteObject>(part));
    return true;
}

void ObjectActs::edit(const cluster::EditObjects& what) {
    workspace_.canvas->settlePlaces(); // The units keep their places, whatever the edit adds.
    notify({});
    session().edit(what, /*isBuiltIn=*/true);
}

std::shared_ptr<const application::Graph> ObjectActs::graph() const {
    const auto moment = session().latest();
    return moment ? moment->frame.application : nullptr;
}

void ObjectActs::create(std::string_view kind, const Part& target, const QString& node) {
    const auto now = picture();
    const auto objects = graph();
    if (!now || !objects) return;

    // An autoscaler alone would do nothing.
    const bool needsWorkload =
        kind == "HorizontalPodAutoscaler" && !views::partnerOfNew(kind, target, *now);
    application::Wire made =
        views::wireOfDrop(kind, needsWorkload ? visitedWorkloadOf(*now) : target, *now, *objects);
    if (!made) return refuse(views::sentenceText(made.says));
    if (!node.isEmpty()) pinToNode(made.act.edits.front().after, node.toStdString());
    edit(made.act);
}

void ObjectActs::editInSight(std::string_view kind, const cluster::EditObjects& what) {
    if (!workspace_.view->draws(std::string(kind)))
        workspace_.view->show(cluster::Subject::Application);
    edit(what);
}

void ObjectActs::askWorkload(const std::string& kind) {
    const auto now = picture();
    if (!now || !graph()) return;

    const std::string ns = now->scope.ns;
    auto* form = new WorkloadForm(views::toQString(kind),
                                  application::usualWish(kind, ns, *graph()), workspace_.window);
    form->onDone([=, this]() -> QString {
        const auto made = application::newWorkload(kind, ns, *graph(), form->wish());
        if (!made) return views::errorText(made.error());
        editInSight(kind, *made);
        return {};
    });
    form->openOver(*workspace_.window);
}

void ObjectActs::askExpose(const Part& part, QPoint at) {
    const auto now = picture();
    const auto objects = graph();
    if (!now || !objects) return;

    const application::ObjectId meant =
        views::idOf(views::partnerOfNew("Service", part, *now).object);
    std::vector<const application::Node*> workloads;
    for (const application::Node& node : objects->nodes)
        if (node.as<application::Workload>() && (meant.empty() || node.id == meant))
            workloads.push_back(&node);
    if (workloads.empty())
        return refuse(tr("A Service leads to the pods of a workload: make one first."));

    auto* form = new Popover(meant.empty() ? tr("Expose a workload")
                                           : tr("Expose %1").arg(views::toQString(meant.name)),
                             tr("Make the Service"), workspace_.window);
    auto* which = new QComboBox(form);
    for (const application::Node* node : workloads)
        which->addItem(QStringLiteral("%1 · %2").arg(views::toQString(node->id.name),
                                                     views::toQString(node->id.ns)));
    auto* port = form->number(1, highestPort, 1);
    auto* target = form->number(1, highestPort, 1);
    auto* type = serviceTypes(form);

    const auto offerPort = [=](int index) {
        const auto& manifest = workloads[std::size_t(index)]->manifest;
        const auto known = application::portsToExpose(manifest ? *manifest : base::Json());
        for (QSpinBox* box : {port, target})
            box->setValue(known.empty() ? 80 : known.front().first);
    };
    offerPort(0);
    connect(which, &QComboBox::currentIndexChanged, form, offerPort);

    if (meant.empty())
        form->form()->addRow(tr("Workload"), which);
    else
        which->hide();
    form->form()->addRow(tr("Port of the Service"), port);
    form->form()->addRow(tr("Port of the pods"), target);
    form->form()->addRow(tr("Type"), type);

    // The lambda keeps the graph alive, because `workloads` points into it.
    form->onDone([=, this, held = objects]() -> QString {
        const auto made =
            application::expose(*held, workloads[std::size_t(which->currentIndex())]->id,
                                {.type = type->currentData().toString().toStdString(),
                                 .port = port->value(),
                                 .targetPort = target->value()});
        if (!made) return views::errorText(made.error());
        edit(*made);
        return {};
    });
    form->openBeside(at);
}

void ObjectActs::askFiles() {
    applyFiles(
        QFileDialog::getOpenFileNames(workspace_.window, tr("Apply manifests"), {},
                                      tr("Manifests (*.yaml *.yml *.json *.tgz);;All files (*)")));
}

void ObjectActs::applyFiles(const QStringList& paths, ImportOccasion occasion,
                            const InputOptions& options) {
    if (paths.isEmpty()) return;
    auto* review = new ImportReview(session(), paths, occasion, options, workspace_.window);
    const auto take = [this, review](const std::vector<cluster::Intervention>& acts,
                                     bool toNewCluster) {
        const auto apply = [this, acts, read = review->review()] {
            workspace_.files->manifests().add(read);
            for (const cluster::Intervention& each : acts) act(each);
            workspace_.view->show(cluster::Subject::Application);
        };
        if (!toNewCluster) return apply();
        workspace_.files->leave([this, apply] {
            connect(workspace_.files, &DocumentFiles::opened, this, apply,
                    Qt::SingleShotConnection);
            session().openEmpty();
        });
    };
    connect(review, &ImportReview::applied, this, take);
}

void ObjectActs::applyExample(const QString& name) {
    const auto example = exampleFiles().find(name.toStdString() + ".yaml");
    if (example == exampleFiles().end()) return;
    auto objects = manifest::readManifestText(example->second, name.toStdString());
    if (!objects) {
        refuse(views::errorText(objects.error()));
        return;
    }
    cluster::ApplyObjects apply;
    apply.title = name.toStdString();
    for (manifest::ManifestObject& object : *objects)
        apply.objects.push_back(std::move(object.json));
    act(cluster::builtIn(std::move(apply)));
}

} // namespace maqueta::app
