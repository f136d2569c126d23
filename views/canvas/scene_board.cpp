// How the scene shows the board of an application, and fits it into a view.
#include "diagram/board/board.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/items/application/board_items.h"
#include "views/canvas/notes/note_item.h"
#include "views/canvas/object_ids.h"
#include "views/canvas/sync/scene_sync.h"

namespace maqueta::views {
namespace {

// The size of a board's words changes in these steps, so that a zoom seldom lays it out.
constexpr double boardStep = 1.04;

double upToBoardStep(double larger) {
    return std::pow(boardStep,
                    std::max(0.0, std::ceil(std::log(larger) / std::log(boardStep) - 1e-6)));
}

} // namespace

const diagram::Board* CanvasScene::board() const {
    const auto* shown = layout_.as<diagram::ApplicationLayout>();
    return shown ? shown->board.get() : nullptr;
}

void CanvasScene::setSeen(const QRectF& seen) {
    const QRectF before = std::exchange(seen_, seen);
    if (before == seen) return;
    // Only the tiles that are in sight become cards.
    const auto asCards = [&](const auto& pool) { return pool.showsCardsAt(look_.scale); };
    if (layout_.fleet &&
        (before.size() != seen.size() || std::ranges::any_of(layout_.fleet->pools, asCards)))
        return syncItems();
    if (!board()) return;
    if (before.size() != seen.size()) return syncItems();
    // A view that pans only takes the line of workers along.
    const diagram::Point by{seen.x() - before.x(), seen.y() - before.y()};
    const auto move = [&](const QString& key, diagram::Box& box) {
        box = box.movedBy(by);
        if (PartItem* item = items_.value(key)) item->place(box);
    };
    move(QStringLiteral("workers' road"), workerLine_.road);
    for (WorkerLine::Pill& pill : workerLine_.pills)
        move(QStringLiteral("pill:") + toQString(picture().machines[pill.machine].spec.name),
             pill.box);
}

const application::Remedy* CanvasScene::remedyAt(QPointF at) const {
    if (!board()) return nullptr;
    for (const diagram::Element& element : board()->elements)
        if (element.form == diagram::Element::Form::Button && toQt(element.box).contains(at))
            return &*board()->graph->problems[*element.problem].remedy;
    return nullptr;
}

double CanvasScene::leastWords() const {
    return look_.smallestText() / diagram::smallWords;
}

double CanvasScene::wantedWords() const {
    return leastWords() * std::max(1.0, look_.letters);
}

void CanvasScene::layOutBoard() {
    const diagram::LayoutOptions options = layoutOptions();
    followedSelection_ = marks_.selected;
    layout_ = diagram::layoutAround(
        diagram::boardOf(&picture(), options, frame_.application, board()), picture(), options);
    lit_.clear();
    using application::EdgeType;
    for (const Part& part : std::as_const(marks_.selected)) {
        if (part.kind != Part::Kind::Object) continue;
        const application::ObjectId id = idOf(part.object);
        lit_.emplace(id, false);
        for (const application::Edge& edge : board()->graph->edges)
            if (edge.from == id &&
                (edge.type == EdgeType::Selects || edge.type == EdgeType::Protects))
                lit_[edge.to] = true;
    }
}

void CanvasScene::followSelection() {
    if (!empty() && board() && marks_.selected != followedSelection_) relayout();
    // A selected tile shows its faults.
    if (layout_.fleet && std::exchange(followedSelection_, marks_.selected) != marks_.selected &&
        !picture().faults.empty())
        syncItems();
}

bool CanvasScene::lights(const cluster::PodPicture& pod, bool ofWorkloads) const {
    if (marks_.selected.isEmpty()) return false;
    const auto found = lit_.find({pod.workloadKind, pod.ns, pod.workload});
    if (found != lit_.end()) return ofWorkloads || found->second;
    const auto isPod = [](const Part& part) { return part.kind == Part::Kind::Pod; };
    return ofWorkloads && std::ranges::any_of(marks_.selected, isPod) &&
           marks_.selected.contains(objectPart("Pod", pod.ns, pod.name));
}

// Units follow one another column by column, each with its parts and the arrows that leave it.
QVector<Part> CanvasScene::walkBoard() const {
    const diagram::Board& all = *board();
    std::multimap<std::pair<double, double>, Part> stops;
    const auto add = [&](const diagram::Element& element, const Part& part) {
        const diagram::Box& box = element.unit ? all.units[*element.unit].box : element.box;
        if (part) stops.emplace(std::pair(box.x, box.y), part);
    };
    for (const diagram::Element& element : all.elements)
        if (!element.folded) add(element, partOf(all, element));
    for (const diagram::Connector& connector : all.connectors)
        if (connector.edge) add(all.elements[connector.from], partOf(all, connector));
    QVector<Part> parts;
    QSet<QString> known;
    for (const auto& [corner, part] : stops)
        if (const QString key = SceneSync::keyOf(part); !known.contains(key)) {
            known.insert(key);
            parts << part;
        }
    for (const diagram::Note& note : frame_.options().notes)
        if (itemOf(notePart(note.id))) parts << notePart(note.id);
    if (!workerLine_.road.empty()) parts << Part{.kind = Part::Kind::Network};
    for (const WorkerLine::Pill& pill : workerLine_.pills)
        parts << Part{.kind = Part::Kind::Machine,
                      .machine = toQString(picture().machines[pill.machine].spec.name)};
    return parts;
}

void CanvasScene::zoomBoard() {
    if (frame_.options().pageWidth > 0) return;
    const double larger = upToBoardStep(wantedWords() / look_.scale);
    if (std::exchange(larger_, larger) != larger) relayout();
}

// The board is zoomed out until it fits, and its words grow by as much. Where the height decides,
// the columns take the spare width.
CanvasScene::Fit CanvasScene::fitBoard(QSizeF room, double largest) {
    constexpr double margin = 14, above = 8, buttons = 22, largestOfBoard = 1.25;
    constexpr int mostTries = 8;
    const double words = wantedWords();
    const bool paper = board()->onPaper;
    const double foot = paper ? 0 : WorkerLine::height * words + (hasButtons_ ? buttons : above);
    const QSizeF free =
        paper ? room : (room - QSizeF(2 * margin, foot + above)).expandedTo({60, 30});
    const auto scaleFor = [&](const diagram::Box& box) {
        return std::min(free.width() / box.w, free.height() / box.h);
    };
    const diagram::Box whole = board()->whole;
    double larger = upToBoardStep(words / scaleFor(whole)), narrower = 1;
    for (int tries = 0; !paper && tries < mostTries; ++tries) {
        constexpr double step = 0.05;
        const double across = std::min(1.0, free.width() / words / whole.w) * narrower;
        const double wider = std::max(1.0, std::floor(across * larger / step) * step);
        const bool same = larger == larger_ && wider == wider_;
        larger_ = larger;
        wider_ = wider;
        if (!same) relayout();
        const double lack = words / larger / scaleFor(layout_.bounds);
        if (lack <= 1 || board()->larger < larger) break;
        const double tooWide = layout_.bounds.w * words / larger / free.width();
        if (tooWide > 1 && wider > 1)
            narrower /= std::max(tooWide, 1.02);
        else
            larger = upToBoardStep(larger * std::min(lack, 1.15));
    }
    const double most = paper         ? largest
                        : larger_ > 1 ? words / larger_
                                      : std::min(largest, largestOfBoard) * words;
    look_.scale = std::min(scaleFor(layout_.bounds), most);
    // Words never get too small to read. A board that still has no room scrolls.
    if (!paper) {
        look_.scale = std::max(look_.scale, leastWords() / board()->larger);
        zoomBoard();
        look_.scale = std::max(look_.scale, leastWords() / board()->larger);
    }
    const QRectF all = toQt(layout_.bounds);
    const double scale = look_.scale, spare = std::max(0.0, free.height() / scale - all.height());
    const double x = std::min(all.center().x() - room.width() / scale / 2,
                              all.x() - (paper ? 0 : margin / scale));
    const QRectF seen({x, all.y() - spare * 0.35 - (paper ? 0 : above / scale)}, room / scale);
    setSeen(seen);
    update();
    return {scale, seen};
}

} // namespace maqueta::views
