// The facts that never go while their object is drawn. They are read from the cluster's picture.
// The layout that is judged only says where to look for them.
#pragma once

#include "diagram/application/arrangement.h"
#include "diagram/application/board.h"
#include "picture/machine_marks.h"
#include "picture/machine_state.h"
#include "picture/words/brief_choice.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/machine/choice_signs.h"
#include "views/canvas/words.h"
#include "views/style/trace_words.h"

#include <QRegularExpression>

namespace maqueta::tests {

struct DrawnObject {
    QString kind;
    QString name;       // Empty for a pod, whose owner is named on its machine or row.
    QRectF box;         // In pixels, as is the next.
    QRectF around = {}; // The box, and the edges on which its badges stand.
    QList<QRegularExpression> words = {};
    QStringList owners = {}; // Of the pods on a machine.
    bool hasRing = false;
};

class RequiredFacts {
public:
    // `area` is what can be seen, in pixels.
    RequiredFacts(const views::CanvasScene& scene, const QTransform& toPixels, const QRectF& area)
        : toPixels_(toPixels)
        , area_(area)
        , scene_(scene)
        , picture_(scene_.picture())
        , layout_(scene_.layout()) {}

    // Those that are folded, or scrolled out of sight, are left out.
    QList<DrawnObject> objects() {
        addMachines();
        addRecords();
        addPodOfStep();

        all_.removeIf([&](const DrawnObject& each) { return !area_.contains(each.box); });
        return all_;
    }

private:
    static QRegularExpression wholeWord(const QString& text) {
        return QRegularExpression("(^| )" + QRegularExpression::escape(text) + "( |:|$)");
    }

    DrawnObject& add(const char* kind, const std::string& name, const diagram::Box& box) {
        const QRectF pixels = toPixels_.map(QPolygonF(views::toQt(box))).toPolygon().boundingRect();
        all_.append({kind, QString::fromStdString(name), pixels, pixels});
        return all_.last();
    }

    // In lines of small text.
    void widen(DrawnObject& drawn, double above, double below) const {
        const double line = scene_.look().px(12) * toPixels_.m11();
        drawn.around.adjust(0, -above * line, 0, below * line);
    }

    DrawnObject& addMachine(std::uint32_t index, const diagram::Box& box) {
        const cluster::MachinePicture& machine = picture_.machines[index];
        DrawnObject& drawn = add("machine", machine.spec.name, box);
        if (!layout_.network.empty()) widen(drawn, layout_.grid() ? 0 : 3.5, 1.5);
        // The store's row of a member is about etcd, and not about the Node.
        if (layout_.as<diagram::StoreLayout>() && machine.spec.hostsMember(picture_.etcdRole))
            return drawn;

        if (machine.registered && !machine.ready && !machine.leaving)
            drawn.words << wholeWord("NotReady");
        if (machine.unschedulable && (machine.ready || machine.spec.servesPods()) &&
            !machine.leaving)
            drawn.words << wholeWord(views::sentenceText({"Cordoned"}));
        return drawn;
    }

    void addReason(DrawnObject& drawn, std::uint32_t machine) const {
        const cluster::SchedulerChoice* choice = views::shownChoice(scene_);
        const auto* own = choice ? choice->of(picture_.machines[machine].spec.name) : nullptr;
        if (own && picture_.machines[machine].on && picture_.machines[machine].ready) {
            QStringList ways;
            for (const base::Sentence& way : cluster::waysToSay(*own))
                ways << QRegularExpression::escape(views::sentenceText(way));
            drawn.words << QRegularExpression(ways.join('|'));
        }
    }

    void addCountdown(DrawnObject& drawn, std::uint32_t machine) const {
        const bool hasReason = views::shownChoice(scene_);
        if (!hasReason &&
            std::ranges::count(scene_.pose().rings, machine, &diagram::Ring::machine) > 0)
            drawn.words << QRegularExpression("\\d:\\d\\d|\\d s");
    }

    void addMachines() {
        for (const diagram::WorkerCard& card : layout_.workers) {
            if (card.isTile() || card.box.empty()) continue;

            DrawnObject& drawn = addMachine(card.machine, layout_.boxOf(card.machine));
            if (layout_.controlPlane(card.machine)) drawn.kind = "node"; // It is added again below.
            const bool isOfPlane = layout_.as<diagram::ControlPlaneLayout>();
            const bool hasMarks = !marksOf(picture_.machines[card.machine]).empty();
            if (isOfPlane || !card.proxy.empty() || (layout_.grid() && !hasMarks))
                addReason(drawn, card.machine);
            if (!layout_.as<diagram::StoreLayout>()) addCountdown(drawn, card.machine);
            if (!isOfPlane) continue;

            for (const diagram::PodSlot& slot : card.pods) {
                const cluster::PodPicture& pod = picture_.pods[slot.pod];
                drawn.owners << QString::fromStdString(pod.ns + '/' + pod.workload + ' ' +
                                                       pod.name);
            }
        }

        for (const diagram::ControlPlaneCard& card : layout_.controlPlanes())
            if (!card.store)
                addMachine(card.machine, card.box).words
                    << wholeWord("Scheduler") << QRegularExpression("Controller|Manager");
        for (const views::Item& item : scene_.allItems()) {
            if (!item.units.followsView || item.part.kind != views::Part::Kind::Machine) continue;

            const auto machine = std::uint32_t(item.index);
            const QRectF box = item.target();
            DrawnObject& drawn = addMachine(machine, {box.x(), box.y(), box.width(), box.height()});
            drawn.kind = "pill";
            if (hasFailed(picture_.machines[machine])) addCountdown(drawn, machine);
        }
    }

    void addRecord(const api::ObjectId& id, const diagram::Box& box, const char* running) {
        const cluster::WorkloadPicture* workload = picture_.workload({id.kind, id.ns, id.name});
        if (!workload) return;

        DrawnObject& drawn = add("record", id.name, box);
        drawn.kind += QString::fromStdString(id.ns + id.kind);
        drawn.words << wholeWord(QString::fromStdString(id.kind));
        if (!workload->lasts() || scene_.frame().asks) return;

        if (!layout_.grid()) widen(drawn, 2.6, 0); // The band has the count above a record.
        drawn.words << QRegularExpression(running);
        if (api::info(id.kind).workload.scales())
            drawn.words << wholeWord(QString("×%1").arg(workload->wanted));
    }

    // In the application, the sign of its Service may have a workload's name.
    void addUnit(const cluster::WorkloadPicture& workload) {
        const QRectF card =
            scene_.boxOf(views::objectPart(workload.kindName(), workload.ns, workload.name));
        for (const diagram::Unit& unit : scene_.board()->units) {
            if (!views::toQt(unit.box).contains(card.center()) || card.isEmpty()) continue;

            DrawnObject& drawn = add("unit", workload.name, unit.box);
            drawn.kind += QString::fromStdString(workload.ns + workload.kindName());
            if (scene_.board()->isLive) { // A figure has a badge for what is wrong, and no counts.
                widen(drawn, 0, 2);
                if (workload.lasts() && workload.wanted > 0 && workload.ready == 0)
                    drawn.words << wholeWord(views::sentenceText({"down"}));
                continue;
            }

            if (scene_.board()->arrangement->fold < diagram::UnitFold::Pods)
                drawn.words << wholeWord(QString::fromStdString(workload.kindName()));
            if (workload.lasts())
                drawn.words << QRegularExpression(QString("\\b%1( of | de |/| → )%2\\b")
                                                      .arg(workload.ready)
                                                      .arg(workload.wanted));
        }
    }

    // A sheet of one line has only the name. One in trouble says that instead of its count.
    void addService(const diagram::DrawnShape& sheet) {
        const auto isIt = [&](const cluster::ServicePicture& each) {
            return each.ns == sheet.object.ns && each.name == sheet.object.name;
        };
        const auto service = std::ranges::find_if(picture_.services, isIt);
        if (service == picture_.services.end() || sheet.spoken.empty()) return;

        DrawnObject& drawn = add("Service", service->name, sheet.box);
        drawn.kind += QString::fromStdString(service->ns);
        const bool isClosed = layout_.as<diagram::TrafficLayout>()->open != sheet.object;
        const bool hasTwoLines = sheet.texts.size() == 2;
        if (isClosed && hasTwoLines && service->ready > 0 &&
            sheet.look != diagram::DrawnShape::Look::Failed)
            drawn.words << QRegularExpression(QString("\\b%1 pods?$").arg(service->ready));
    }

    void addRecords() {
        if (const auto* plane = layout_.as<diagram::ControlPlaneLayout>())
            for (const diagram::RecordCard& card : plane->records.cards)
                addRecord({card.kind, card.workload.ns, card.workload.name}, card.box,
                          "(^| )\\d+( run| activo| (?!de )|$)");

        for (const diagram::DrawnShape& shape : layout_.shapes.shapes) {
            if (shape.form != diagram::DrawnShape::Form::Record) continue;

            if (layout_.grid())
                addRecord(shape.object, shape.box, "\\d (Ready|available|disponible)");
            if (layout_.as<diagram::TrafficLayout>() && shape.object.kind == "Service")
                addService(shape);
        }

        for (const cluster::WorkloadPicture& workload : picture_.workloads)
            if (scene_.board()) addUnit(workload);
    }

    void addPodOfStep() {
        const story::Step* step = scene_.frame().step.get();
        const diagram::Tray* tray = layout_.tray();
        if (step && tray && !tray->held.empty() && !tray->waiting.empty() &&
            !scene_.frame().leadsIn())
            for (const diagram::PodSlot& slot : tray->waiting)
                if (picture_.pods[slot.pod].name == tray->held.name)
                    add("pod", {}, diagram::squareAround(slot.at, slot.radius)).hasRing = true;

        for (const diagram::WorkerCard& card : layout_.workers)
            for (const diagram::PodSlot& slot : card.pods)
                if (const auto& pod = picture_.pods[slot.pod];
                    step && step->pod == story::Named{pod.ns, pod.name} &&
                    !(layout_.tray() && layout_.tray()->held == step->pod))
                    add("pod", {}, diagram::squareAround(slot.at, slot.radius)).hasRing = true;
    }

    const QTransform toPixels_;
    const QRectF area_;
    const views::CanvasScene& scene_;
    const cluster::Picture& picture_;
    const diagram::Layout& layout_;
    QList<DrawnObject> all_;
};

inline QList<DrawnObject> drawnObjectsOf(const views::CanvasView& canvas) {
    const auto& scene = *static_cast<const views::CanvasScene*>(canvas.scene());
    return RequiredFacts(scene, canvas.viewportTransform(), canvas.viewport()->rect()).objects();
}

} // namespace maqueta::tests
