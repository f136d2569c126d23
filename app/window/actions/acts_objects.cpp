// These acts make new objects and machines, and lead to the form of one that exists.
#include "app/window/actions/acts.h"
#include "app/window/dialogs/popover.h"
#include "application/editing/expose.h"
#include "application/wiring/wire.h"
#include "views/canvas/object_ids.h"
#include "views/canvas/words.h"
#include "views/inspector/action_row.h"
#include "views/palette/palette_entries.h"
#include "views/style/trace_words.h"

#include <QComboBox>
#include <QLineEdit>

namespace maqueta::app {

using views::Part;

namespace {

constexpr int highestPort = 65'535;

// A pod that names its node passes the Scheduler by.
void pinToNode(base::Json& workload, const std::string& node) {
    base::Json* spec = &workload["spec"];
    for (const char* around : {"jobTemplate", "template"})
        if (spec->contains(around)) spec = &(*spec)[around]["spec"];
    (*spec)["nodeName"] = node;
}

QComboBox* serviceTypes(QWidget* parent) {
    auto* box = new QComboBox(parent);
    box->addItem(Acts::tr("ClusterIP: inside the cluster"), "ClusterIP");
    box->addItem(Acts::tr("NodePort: on every node, too"), "NodePort");
    box->addItem(Acts::tr("LoadBalancer: from outside"), "LoadBalancer");
    return box;
}

} // namespace

std::shared_ptr<const application::Graph> Acts::graph() const {
    const auto moment = session_.latest();
    return moment ? moment->frame.application : nullptr;
}

void Acts::edit(const cluster::EditObjects& what) {
    Q_EMIT began();
    Q_EMIT editWanted(what);
}

void Acts::create(std::string_view kind, const Part& target, const QString& node) {
    const auto now = picture();
    const auto objects = graph();
    if (!now || !objects) return;
    application::Wire made = views::wireOfDrop(kind, target, *now, *objects);
    if (!made) return Q_EMIT refused(views::sentenceText(made.says));
    if (!node.isEmpty()) pinToNode(made.act.edits.front().after, node.toStdString());
    Q_EMIT creating(views::toQString(kind));
    edit(made.act);
}

void Acts::fillCreateMenu(QMenu& menu) {
    QMenu* below = menu.addMenu(kubectl(tr("Create")));
    for (const views::PaletteGroup& group : views::paletteGroups()) {
        below->addSeparator();
        for (const views::PaletteEntry& entry : group.entries) {
            const views::DragItem item = views::itemNamed(entry.item);
            if (const auto* object = std::get_if<views::NewObject>(&item))
                below->addAction(entry.name, this, [this, kind = object->kind] { create(kind); });
        }
    }
}

void Acts::addEditEntry(QMenu& menu, const Part& part, const QString& text) {
    menu.addAction(text, this, [this, part] { Q_EMIT formWanted(part); })
        ->setObjectName(views::ActionRow::editEntry);
}

void Acts::askExpose(const Part& part, QPoint at) {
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
        return Q_EMIT refused(tr("A Service leads to the pods of a workload: make one first."));
    auto* form = new Popover(meant.empty() ? tr("Expose a workload")
                                           : tr("Expose %1").arg(views::toQString(meant.name)),
                             tr("Make the Service"), window_);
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
    // The function holds the graph, because the list points into it.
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

void Acts::askWorker(QPoint at) {
    const auto now = picture();
    if (!now) return;
    const cluster::MachineSpec usual = now->another(cluster::Role::Worker);
    auto* form = new Popover(tr("New worker"), tr("Add it"), window_);
    auto* cpus = form->number(1, 256, int(usual.cpuMilli / 1000));
    auto* memory = form->number(1, 4096, int(usual.memoryBytes >> 30), QStringLiteral(" Gi"));
    auto* zone = new QLineEdit(views::toQString(usual.zone), form);
    form->form()->addRow(tr("CPUs"), cpus);
    form->form()->addRow(tr("Memory"), memory);
    form->form()->addRow(tr("Zone"), zone);
    form->onDone([=, this]() -> QString {
        cluster::MachineSpec spec = usual;
        spec.cpuMilli = std::int64_t{cpus->value()} * 1000;
        spec.memoryBytes = std::int64_t{memory->value()} << 30;
        spec.zone = zone->text().trimmed().toStdString();
        act(cluster::AddMachine{spec});
        return {};
    });
    form->openAt(at);
}

} // namespace maqueta::app
