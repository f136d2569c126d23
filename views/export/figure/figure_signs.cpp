#include "views/export/figure/figure_signs.h"

#include "diagram/board/board.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/fleet/tile_painter.h"
#include "views/canvas/items/application/board_painter.h"
#include "views/canvas/items/workloads/plate_signs.h"
#include "views/canvas/items/workloads/pod_item.h"
#include "views/canvas/items/workloads/pod_signs.h"
#include "views/canvas/words.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

#include <algorithm>
#include <map>

namespace maqueta::views {
namespace {

// A sign that is not in this table is called as its kind is.
constexpr std::pair<std::string_view, const char*> signMeanings[] = {
    {"Service", QT_TRANSLATE_NOOP("ExportText", "Service, port → port of its pods")},
    {"Pod", QT_TRANSLATE_NOOP("ExportText", "ready pod")},
    {"UnreadyPod", QT_TRANSLATE_NOOP("ExportText", "pod that is not ready")},
    {"Call", QT_TRANSLATE_NOOP("ExportText", "asks, in the caller’s colour")},
    {"Problem", QT_TRANSLATE_NOOP("ExportText", "leads nowhere")},
    {"Refused", QT_TRANSLATE_NOOP("ExportText", "a policy refuses the call")},
    {"NetworkPolicy", QT_TRANSLATE_NOOP("ExportText", "network policy")},
    {"PersistentVolumeClaim", QT_TRANSLATE_NOOP("ExportText", "volume claim")},
    {"PersistentVolume", QT_TRANSLATE_NOOP("ExportText", "volume")},
    {"HorizontalPodAutoscaler", QT_TRANSLATE_NOOP("ExportText", "autoscaler")},
    {"PodDisruptionBudget", QT_TRANSLATE_NOOP("ExportText", "disruption budget")},
    {"ResourceQuota", QT_TRANSLATE_NOOP("ExportText", "quota")},
    {"Visitors", QT_TRANSLATE_NOOP("ExportText", "visitors")},
};

FigureSign boardSign(const std::string& sign, QString meaning = {}) {
    for (const auto& [name, says] : signMeanings)
        if (meaning.isEmpty() && name == sign) meaning = ExportText::tr(says);
    return {meaning.isEmpty() ? toQString(sign) : meaning,
            [sign](Drawing& d, QPointF at) { paintSign(d, sign, at); }};
}

QString meaningOfPod(cluster::PodLook look) {
    using enum cluster::PodLook;
    switch (look) {
    case Waiting: return ExportText::tr("pod that waits for a node");
    case Assigned:
    case Starting: return ExportText::tr("pod that has not started");
    case Running: return ExportText::tr("pod that is not ready");
    case Ready: break;
    case Unknown: return ExportText::tr("pod that is not heard of");
    case Terminating: return ExportText::tr("pod that is being deleted");
    case Succeeded: return ExportText::tr("pod that has finished");
    case Failed: return ExportText::tr("pod that has failed");
    }
    return ExportText::tr("ready pod, in its workload’s colour");
}

void addPodSigns(std::vector<FigureSign>& signs, const CanvasScene& scene) {
    constexpr double radius = 9;
    std::map<QString, cluster::PodPicture> looks;
    bool fence = false, closed = false, old = false;
    for (const cluster::PodPicture& pod : scene.picture().pods) {
        if (pod.machine < 0 && !scene.layout().tray()) continue;
        looks.try_emplace(meaningOfPod(pod.look), pod);
        fence = fence || !pod.policies.empty();
        closed =
            closed || pod.look == cluster::PodLook::Running || pod.look == cluster::PodLook::Failed;
        old = old || scene.picture().isOld(pod);
    }
    const auto add = [&](const QString& meaning, const cluster::PodPicture& pod, bool half) {
        signs.push_back({meaning, [pod, half](Drawing& d, QPointF at) {
                             drawPod(d, pod,
                                     {.at = at, .radius = radius, .old = half, .plain = true});
                         }});
    };
    for (const auto& [meaning, pod] : looks) add(meaning, pod, false);
    cluster::PodPicture ready;
    ready.look = cluster::PodLook::Ready;
    if (old) add(ExportText::tr("pod of an older template"), ready, true);
    if (fence)
        signs.push_back({ExportText::tr("network policy"), [](Drawing& d, QPointF at) {
                             d.box({at - QPointF(8, 8), QSizeF(16, 16)}, 3, {}, d(Tone::Ink));
                         }});
    if (const diagram::SignBand* band = scene.layout().signs(); band && !closed)
        closed =
            std::any_of(scene.picture().services.begin(), scene.picture().services.end(),
                        [](const auto& s) { return s.ready == 0 && s.type != "ExternalName"; });
    if (closed)
        signs.push_back({ExportText::tr("gets no requests"),
                         [](Drawing& d, QPointF at) { drawNoEntry(d, at, 6.5); }});
}

void addProcessSigns(std::vector<FigureSign>& signs, const cluster::Picture& picture) {
    using enum cluster::ProcessKind;
    bool key = false, standby = false, stopped = false;
    for (const cluster::ProcessPicture& process : picture.processes) {
        const bool elected = process.kind == Scheduler || process.kind == ControllerManager;
        key = key || (elected && process.leads);
        standby = standby || (elected && process.running && !process.leads);
        stopped = stopped || (!process.running && (elected || process.kind == ApiServer));
    }
    if (picture.etcdLeader >= 0)
        signs.push_back({CanvasText::tr("etcd's leader"), [](Drawing& d, QPointF at) {
                             d.fillAt(at, crownGlyph(), d(Tone::Leader));
                         }});
    if (key)
        signs.push_back({CanvasText::tr("holds the Lease"), [](Drawing& d, QPointF at) {
                             d.strokeAt(at, keyGlyph(), d(Tone::Leader), 2);
                         }});
    if (standby)
        signs.push_back({ExportText::tr("stands by"), [](Drawing& d, QPointF at) {
                             d.dot(at, 4.5, {}, d(Tone::InkFaint), 1.8);
                         }});
    if (stopped)
        signs.push_back({ExportText::tr("does not run"), [](Drawing& d, QPointF at) {
                             d.dot(at, 4.5, {}, d(Tone::NotReady), 1.8);
                             d.strokeAt(at, crossGlyph(2), d(Tone::NotReady), 1.4);
                         }});
}

void addTileSigns(std::vector<FigureSign>& signs, const CanvasScene& scene) {
    const diagram::Layout& layout = scene.layout();
    for (const TileSign& sign :
         tileSignsOf(diagram::censusOf(scene.picture(), *layout.fleet, layout.workers)))
        signs.push_back({sign.name, [tile = sign.sample()](Drawing& d, QPointF at) {
                             drawTile(d, {at - QPointF(8, 8), QSizeF(16, 16)}, tile);
                         }});
}

void addBarSigns(std::vector<FigureSign>& signs) {
    const auto trough = [](QPointF at) { return QRectF(at - QPointF(13, 5), QSizeF(26, 10)); };
    signs.push_back({ExportText::tr("requested by pods"), [trough](Drawing& d, QPointF at) {
                         d.box(trough(at), 5, d(Tone::Line));
                         d.box(trough(at).adjusted(0, 0, -10, 0), 5, d(Tone::Bar));
                     }});
    signs.push_back({ExportText::tr("in use"), [trough](Drawing& d, QPointF at) {
                         d.box(trough(at), 5, d(Tone::Line));
                         d.box({at - QPointF(1, 7), QSizeF(2, 14)}, 1, d(Tone::Ink));
                     }});
}

} // namespace

std::vector<FigureSign> signsOfBoard(const diagram::Board& board) {
    std::vector<FigureSign> signs;
    for (const std::string& sign : signsOn(board)) {
        const bool wanted = sign == "Pod" && !board.graph->running;
        signs.push_back(boardSign(sign, wanted ? ExportText::tr("pod") : QString()));
    }
    return signs;
}

std::vector<FigureSign> signsOfCluster(const CanvasScene& scene) {
    const diagram::Layout& layout = scene.layout();
    std::vector<FigureSign> signs;
    if (layout.as<diagram::ControlPlaneLayout>()) addProcessSigns(signs, scene.picture());
    if (const diagram::SignBand* band = layout.signs()) {
        if (!scene.picture().services.empty())
            signs.push_back(
                boardSign("Service", ExportText::tr("Service, its ports and ready pods")));
        if (!band->callEdges.empty()) signs.push_back(boardSign("Call", CanvasText::tr("asks")));
    }
    if (layout.fleet) addTileSigns(signs, scene);
    if (layout.fleet || layout.workers.empty()) return signs;
    addPodSigns(signs, scene);
    addBarSigns(signs);
    return signs;
}

} // namespace maqueta::views
