#include "views/canvas/canvas_scene.h"

#include "base/strings.h"
#include "diagram/application/board.h"
#include "diagram/machine/card_words.h"
#include "diagram/text/picture_names.h"
#include "trace/beat_object.h"
#include "views/canvas/hues.h"
#include "views/canvas/items/motion.h"
#include "views/canvas/object_ids.h"
#include "views/canvas/traffic/traffic_focus.h"
#include "views/canvas/workloads/grid_focus.h"
#include "views/code/code_painter.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <QPainter>

#include <algorithm>
#include <utility>

namespace maqueta::views {

namespace {

// What a slide leaves to the diagram, beside its caption and its code.
QSizeF roomOnSlide(const Frame& frame) {
    return QSizeF(1280, 618).shrunkBy(
        marginsFor(frame.code ? frame.code->room : code::Room(), presentedCodePx));
}

// A figure that marked each of its boxes as new would say nothing.
bool makesAllPods(const story::Story& story) {
    return story.isSetUp || (story.goal == story::Goal::Deploy && story.workloads.size() > 1);
}

// The machine that the story's action names, and those of its step.
std::vector<std::string> toldMachinesOf(const Frame& frame) {
    std::vector<std::string> names;
    const auto add = [&](std::string_view name) {
        if (frame.picture->machine(name) && !base::isAmong(name, names)) names.emplace_back(name);
    };
    if (frame.story) add(cluster::objectName(frame.story->cause()));
    if (!frame.step) return names;

    add(frame.step->actor.machine);
    if (const auto* pod = frame.picture->pod(frame.step->pod.ns, frame.step->pod.name);
        pod && pod->machine >= 0)
        add(frame.picture->machineAt(pod->machine)->spec.name);
    return names;
}

} // namespace

CanvasScene::CanvasScene(QObject* parent) : QGraphicsScene(parent) {

    look_.names = &names_;
}

CanvasChoices CanvasScene::choices() const {
    return {marks_.selected, frame_.options().opened, view_.grid, firstInList_};
}

void CanvasScene::takeChoices(const CanvasChoices& choices) {
    taken_ = choices;
    view_.grid = choices.grid;
    firstInList_ = choices.firstInList;
}

void CanvasScene::setFrame(const Frame& frame) {
    const std::shared_ptr<const cluster::Picture> before = frame_.picture;
    const bool ofPlane = frame.options().subject == cluster::Subject::ControlPlane;
    diagram::StoryParts told = diagram::partsOf(ofPlane ? frame.story.get() : nullptr);
    if (ofPlane && !frame.teaches) told.earlier = diagram::latestWorkloadsOf(frame.stories);
    if (ofPlane && frame.compared) told = frame.comparedParts;
    if (ofPlane) told.heldPod = frame.heldPod;
    told.reports = ofPlane && frame.step && frame.step->reports();
    const bool arranged =
        std::exchange(view_.told, told) != told || frame.layout != frame_.layout ||
        frame.whatIf != frame_.whatIf || frame.machines != frame_.machines ||
        frame.teaches != frame_.teaches || frame.opened != frame_.opened ||
        frame.closed != frame_.closed ||
        (!board() && !layout_.fleet && frame.compared != frame_.compared) ||
        ((board() || !layout_.shapes.shapes.empty()) && frame.application != frame_.application);
    // Tools draw over the picture by these.
    if (frame.step != frame_.step || frame.asks != frame_.asks) update();
    frame_ = frame;
    if (empty()) return;

    spotlight_ = ofPlane && frame.step ? spotlightOf(*frame.step, picture()) : Spotlight{};
    if (ofPlane && frame.teaches)
        spotlight_ = spotlightOf(frame.focus, std::move(spotlight_), frame.asks);
    if (!spotlight_.lit.isEmpty()) frame_.focus = spotlight_.lit;

    // Only views that fold machines need a new layout for those of the story.
    const std::vector<std::string> machines = toldMachinesOf(frame);
    const bool tellsOfOthers = std::exchange(view_.toldMachines, machines) != machines;
    if (takeFocus() || arranged || (tellsOfOthers && !ofPlane))
        follow(nullptr);
    else if (frame_.picture != before)
        follow(before.get());
    lightFocus();
    followSelection();
    takePose();
}

bool CanvasScene::takeFocus() {
    const QVector<Part>& selected = taken_ ? taken_->selected : marks_.selected;
    if (frame_.options().subject == cluster::Subject::Store)
        return std::exchange(view_.store, frame_.storeFocus()) != frame_.storeFocus();

    if (frame_.options().subject == cluster::Subject::Workloads) {
        const diagram::GridFocus focus = gridFocusOf(frame_, selected, view_.grid);
        return std::exchange(view_.grid, focus) != focus && !layout_.fleetAlone();
    }

    if (frame_.options().subject != cluster::Subject::Traffic) return false;
    const diagram::TrafficFocus focus = trafficFocusOf(frame_, selected);
    return std::exchange(view_.traffic, focus) != focus;
}

void CanvasScene::lightFocus() {
    const auto* traffic = layout_.as<diagram::TrafficLayout>();
    if (!traffic && !layout_.grid()) return;

    spotlight_ = traffic ? spotlightOf(*traffic, picture()) : spotlightOf(view_.grid, frame_);
    if (!spotlight_.lit.isEmpty())
        frame_.focus = frame_.teaches ? frame_.focus + spotlight_.lit : spotlight_.lit;
}

void CanvasScene::follow(const cluster::Picture* before) {
    using diagram::LayoutReuse;
    const LayoutReuse reuse = before && isNothing(marks_.dragged)
                                  ? diagram::reuseOf(layout_, *before, picture())
                                  : LayoutReuse::None;
    if (reuse == LayoutReuse::None) return relayout();
    if (reuse == LayoutReuse::All) return; // Items read from the picture what they show.

    placePods();
    bringIntoLine();
}

void CanvasScene::takePose() {
    static const diagram::MovieMap still;
    static const std::vector<cluster::Beat> noBeats;
    static const std::vector<cluster::Transit> noTransits;
    const bool hasCauses = frame_.teaches && !frame_.lead;
    const bool showsMessages =
        (frame_.messages || hasCauses) && layout_.as<diagram::ControlPlaneLayout>();
    pose_ = diagram::poseAt(
        {.picture = picture(),
         .layout = layout_,
         .beats = frame_.beats ? *frame_.beats : noBeats,
         .transits = frame_.transits && showsMessages ? *frame_.transits : noTransits,
         .film = frame_.film ? *frame_.film : still,
         .movie = frame_.movieMs,
         .straight = frame_.speed > 4,
         // An answer must not freeze a pod on its way over words.
         .stillLife = frame_.speed > 8 || frame_.reducedMotion || (frame_.whatIf && frame_.settled),
         .fades = frame_.reducedMotion,
         .settled = frame_.settled,
         .oneMover = !frame_.focus.isEmpty(),
         .step = frame_.step.get(),
         .lead = frame_.lead,
         .story = frame_.story.get(),
         .pulses = (look_.controls || frame_.isOfVideo) && !frame_.messages,
         .routine = frame_.messages});
}

diagram::Room CanvasScene::room() const {
    diagram::Room room = room_;
    room.buttons = hasButtons_;
    room.addWorker = hasButtons_ && frame_.machines && !look_.presenting && !frame_.compared;
    return room;
}

diagram::LayoutOptions CanvasScene::layoutOptions() const {
    diagram::LayoutOptions options = frame_.options();
    static_cast<diagram::ViewState&>(options) = view_;
    options.larger = frame_.options().larger; // A page asks for an overview so.
    options.compared = frame_.compared;
    options.whatIf = frame_.whatIf;
    options.controls = look_.controls;
    if (taken_) options.opened = taken_->opened;
    for (const Part& part : frame_.opened)
        options.opened.try_emplace(idOf(part.object).text(), true);
    for (const Part& part : frame_.closed)
        options.opened.try_emplace(idOf(part.object).text(), false);

    if (firstInList_.contains(options.subject))
        options.firstInList = firstInList_.at(options.subject);

    if (!room_.empty()) options.room = room();
    if (!options.local) options.local = modelText;
    if (!options.hueOf && options.pageWidth == 0) options.hueOf = std::bind_front(hueIn, frame_);
    options.order = runOrderOf(frame_);
    if (!options.hueOf) options.order.cast = nullptr; // Without colours, a page sorts by name.
    if (frame_.story && !makesAllPods(*frame_.story)) options.storyBegin = frame_.story->action->at;
    if (options.subject != cluster::Subject::Application || options.pageWidth > 0) return options;

    if (marks_.selected.isEmpty()) return options;
    const ObjectReference& selected = marks_.selected.first().object;
    const cluster::PodPicture* pod =
        selected.is(api::Kind::Pod)
            ? picture().pod(selected.ns.toStdString(), selected.name.toStdString())
            : nullptr;
    if (!selected.kind.isEmpty())
        options.selected = (pod ? application::ObjectId{pod->workloadKind, pod->ns, pod->workload}
                                : idOf(selected))
                               .text();
    return options;
}

void CanvasScene::scrollList(std::optional<std::size_t> first) {
    if (std::exchange(firstInList_[frame_.options().subject], first) == first) return;

    relayout();
    takePose();
}

void CanvasScene::learnNames() {
    names_.all = diagram::machineAndWorkloadNamesOf(picture());
    names_.hash = qHashRange(names_.all.begin(), names_.all.end());
}

void CanvasScene::relayout() {
    learnNames();
    newcomer_ = {};
    const bool ofApplication = frame_.options().subject == cluster::Subject::Application;
    if (ofApplication != (board() != nullptr)) boardZoom_.reset();
    if (ofApplication)
        boardZoom_.layOut();
    else if (const auto role = arriving(marks_.dragged))
        makeRoomFor(*role);
    else
        layout_ = diagram::layoutOf(picture(), layoutOptions(), frame_.application);
    if (!ofApplication && look_.px(diagram::smallWords) != layout_.fit.words) placePods();
    followLayout();
}

void CanvasScene::showArrivedBoard(bool isFitted) {
    const QRectF before = sceneRect();
    followLayout();
    takePose();
    if (isFitted) Q_EMIT boardFitted();
    Q_EMIT boardArrived(!isFitted && sceneRect() != before);
}

void CanvasScene::followLayout() {
    if (board()) lightSelection();
    zones_.clear();
    for (const cluster::MachinePicture& m : picture().machines)
        if (!m.spec.zone.empty() && !base::isAmong(m.spec.zone, zones_))
            zones_.push_back(m.spec.zone);
    setSceneRect(toQt(layout_.bounds).adjusted(-400, -300, 400, 300));
    lightFocus();
    bringIntoLine();
}

void CanvasScene::placePods() {
    const double words = look_.px(diagram::smallWords);
    diagram::placeCardsFor(picture(),
                           words <= diagram::largestPodWords ? words : diagram::smallWords, layout_,
                           layoutOptions().order);
}

void CanvasScene::bringIntoLine() {
    update();
    remakeItems();
    if (isArranging()) return; // What is selected may be on the board that is coming.

    const auto gone = [&](const Part& part) {
        // A pod may have given way to a number, or to a tile.
        if ((layout_.fleet || !layout_.as<diagram::ControlPlaneLayout>()) &&
            part.kind == Part::Kind::Pod &&
            picture().pod(part.object.ns.toStdString(), part.object.name.toStdString()))
            return false;
        // A workload has no row there, and lights the tiles of its pods.
        if (part.kind == Part::Kind::Object && layout_.fleetAlone()) return false;
        if (part.kind == Part::Kind::Object && layout_.list.hidesSome()) return false;
        return boxOf(part).isNull();
    };
    marks_.selected.removeIf(gone);
    if (marks_.focused && gone(marks_.focused)) marks_.focused = {};
}

void CanvasScene::fitWords() {
    if (!empty()) board() ? relayout() : bringIntoLine();
}

std::optional<cluster::Role> CanvasScene::arriving(const DragItem& item) const {
    const auto role = newMachineOf(item);
    if (frame_.options().subject >= cluster::Subject::Store) return {};
    return role && judgeDrop(item, {}, picture()).accepted ? role : std::nullopt;
}

void CanvasScene::makeRoomFor(cluster::Role role) {
    cluster::Picture then = picture();
    const auto index = static_cast<std::uint32_t>(then.machines.size());
    cluster::MachinePicture machine;
    machine.spec = then.another(role);
    machine.on = true;
    then.machines.push_back(machine);
    layout_ = diagram::layoutOf(then, layoutOptions(), frame_.application);
    // A zone's column takes it in without a move.
    if (layout_.grid() && !layout_.worker(index))
        layout_ = diagram::layoutOf(picture(), layoutOptions(), frame_.application);
    newcomer_ = toQt(layout_.boxOf(index));
    // It has a place, but is not there yet.
    if (auto* plane = std::get_if<diagram::ControlPlaneLayout>(&layout_.subject))
        std::erase_if(plane->cards, [&](const auto& card) { return card.machine == index; });
    std::erase_if(layout_.workers, [&](const auto& card) { return card.machine == index; });
    for (diagram::ZoneArea& zone : layout_.zones) std::erase(zone.machines, index);
}

void CanvasScene::drag(const DragItem& item) {
    const bool moves = !empty() && arriving(item) != arriving(marks_.dragged);
    marks_.dragged = item;
    if (isNothing(item)) {
        marks_.dropTarget = {};
        marks_.context = {};
    }
    if (moves) {
        relayout();
        takePose(); // it follows the places
    }
    update();
}

// By its place in the run's cast; of one that nobody saw come, such as a pod that was restored from
// another cluster's snapshot, by its name.
int CanvasScene::hueOf(const std::string& ns, const std::string& workload) const {
    return hueIn(frame_, ns, workload);
}

void CanvasScene::setLook(const Look& look) {
    const bool larger = look.px(12) != look_.px(12);
    look_ = look;
    look_.names = &names_;
    if (!empty() && board()) {
        boardZoom_.follow();
    } else if (larger && !empty()) { // Cards and badges make room for their words.
        placePods();
        takePose(); // Pods on their way have other places to go to.
        remakeItems();
    }
    update();
}

QRectF CanvasScene::boxOf(const Part& part) const {
    const Item* item = items_.itemOf(part);
    return item ? item->target() : QRectF();
}

QString CanvasScene::spoken(const Part& part) const {
    const Item* item = items_.itemOf(part);
    return item && item->spoken ? item->spoken(*item) : QString();
}

QRectF CanvasScene::upperEdgeOf(std::uint32_t machine) const {
    QRectF edge = toQt(layout_.boxOf(machine));
    for (const QRectF& badge : badgesOf(*this))
        if (badge.top() < edge.top() && badge.bottom() > edge.top() &&
            badge.left() >= edge.left() && badge.left() < edge.right())
            edge.setLeft(std::min(edge.right(), badge.right() + 6));
    return edge;
}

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
        return remakeItems();
    if (!board()) return;
    if (before.size() != seen.size()) return remakeItems();
    items_.followView(seen.topLeft() - before.topLeft());
}

const application::Remedy* CanvasScene::remedyAt(QPointF at) const {
    if (!board()) return nullptr;
    for (const diagram::Element& element : board()->elements)
        if (element.form == diagram::Element::Form::Button && toQt(element.box).contains(at))
            return &*board()->graph->problems[*element.problem].remedy;
    return nullptr;
}

void CanvasScene::lightSelection() {
    followedSelection_ = marks_.selected;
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
    if (!empty() && takeFocus()) {
        relayout();
        takePose();
    }
    if (!empty() && board() && marks_.selected != followedSelection_) relayout();
    // A selected tile shows its faults.
    if (layout_.fleet && std::exchange(followedSelection_, marks_.selected) != marks_.selected &&
        !picture().faults.empty())
        remakeItems();
}

bool CanvasScene::lights(const cluster::PodPicture& pod, bool ofWorkloads) const {
    if (marks_.selected.isEmpty()) return false;
    const auto found = lit_.find({pod.workloadKind, pod.ns, pod.workload});
    if (found != lit_.end()) return ofWorkloads || found->second;
    const auto isPod = [](const Part& part) { return part.kind == Part::Kind::Pod; };
    return ofWorkloads && std::ranges::any_of(marks_.selected, isPod) &&
           marks_.selected.contains(objectPart("Pod", pod.ns, pod.name));
}

QRectF CanvasScene::extent() const {
    QRectF all = toQt(layout_.bounds);
    if (!frame_.options().notes.empty())
        for (const Item& item : items_.all())
            if (item.part.kind == Part::Kind::Note && item.isShown(item)) all |= item.beyond;
    return all;
}

bool CanvasScene::keepsItsShapeIn(QSizeF room) const {
    if (board()) return layout_.bounds.w * look_.scale <= room.width();
    diagram::LayoutOptions options = layoutOptions();
    options.room.w = roomIn(room, 1).w;
    options.room.h = roomIn(room, 1).h;
    const diagram::Fit then = diagram::layoutOf(picture(), options, frame_.application).fit;
    return then.band == layout_.fit.band && then.workers == layout_.fit.workers &&
           then.legend == layout_.fit.legend && then.scale >= layout_.fit.scale;
}

void CanvasScene::setPresenting(bool presenting, double slide) {
    Look look = look_;
    look.presenting = presenting;
    look.slide = wholeSlide_ = slide;
    setLook(look);
}

void CanvasScene::fitSlideInto(QSizeF room) {
    if (!look_.presenting || !hasButtons_) return;

    // The sides of a comparison share the width, so each has its own layout.
    const double fitting = std::min(room.width() / roomOnSlide(frame_).width(),
                                    room.height() / roomOnSlide(frame_).height());
    look_.slide = frame_.compared ? wholeSlide_ : std::min(wholeSlide_, fitting);
}

// A slide is laid out for one size, and then only scaled.
diagram::Room CanvasScene::roomIn(QSizeF pixels, double largest) const {

    QSizeF size = pixels / look_.slide;
    if (look_.presenting && hasButtons_)
        size = QSizeF(size.toSize()).boundedTo(roomOnSlide(frame_));

    Look unscaled = look_;
    unscaled.slide = 1;
    return {size.width(), size.height(), largest / look_.slide, unscaled.lettering()};
}

CanvasScene::Fit CanvasScene::fitInto(QSizeF room, double largest) {
    if (board()) {
        setSeen(boardZoom_.fit(room, largest));
        update();
        return {look_.scale, seen_};
    }
    const diagram::Room wanted = roomIn(room, largest);
    if (std::exchange(room_, wanted) != wanted) {
        relayout();
        takePose();
    }
    Look look = look_;
    look.scale = layout_.fit.scale * look_.slide;
    setLook(look);
    // What a person has put beyond the room makes the picture smaller, as far as cards keep their
    // words. What is still too large for a window scrolls.
    QRectF all = extent();
    const diagram::LayoutOptions& given = frame_.options();
    if (given.onPaper || !given.positions.empty() || !given.notes.empty()) {
        look.scale =
            std::min({look.scale, room.width() / all.width(), room.height() / all.height()});
        if (look.isOfWindow())
            look.scale = std::max(look.scale, look.smallestText() / diagram::largestCardWords);
        setLook(look);
        all = extent();
    }
    // It is centred in width, and near the top when there is height to spare.
    const QSizeF shown = room / look.scale;
    const double spare = std::max(0.0, shown.height() - all.height());
    const double left = std::min(all.x(), all.center().x() - shown.width() / 2);
    return {look.scale, QRectF({left, all.y() - spare * 0.35}, shown)};
}

std::optional<DrawnParts> CanvasScene::drawing(const QRectF& area, const Progress& progress) const {
    if (empty()) return DrawnParts();

    placer_ = Placer(shapesToKeepFree(*this) << cornerButtons_);
    return items_.draw(area, progress);
}

void CanvasScene::drawForeground(QPainter* painter, const QRectF& rect) {

    paintInto(*painter, rect, false, {});
}

void CanvasScene::drawBackground(QPainter* painter, const QRectF& rect) {
    background_.drawCached(
        *painter,
        look_.stock && seen_.contains(rect.center()) ? seen_.adjusted(-4, -4, 4, 4) : rect, look_);
}

bool CanvasScene::shows(const Part& part) const {
    if (showsAll()) return true;
    const auto nameOf = [&](std::uint32_t machine) {
        return toQString(picture().machines[machine].spec.name);
    };
    // The machine that it is on, or sits on.
    QString home = part.machine;
    if (part.kind == Part::Kind::Pod) {
        const std::string ns = part.object.ns.toStdString(), name = part.object.name.toStdString();
        for (const cluster::PodPicture& pod : picture().pods)
            if (pod.machine >= 0 && pod.ns == ns && pod.name == name)
                home = nameOf(static_cast<std::uint32_t>(pod.machine));
    } else if (part.kind == Part::Kind::Fault && part.fault < picture().faults.size()) {
        const cluster::FaultPicture& fault = picture().faults[part.fault];
        if (!fault.machines.empty() && fault.others.empty()) home = nameOf(fault.machines[0]);
    }
    return std::ranges::any_of(only_, [&](const Part& shown) {
        return shown == part || (shown.kind == Part::Kind::Machine && shown.machine == home);
    });
}

bool CanvasScene::paintInto(QPainter& painter, const QRectF& area, bool ground,
                            const Progress& progress, const FilmTransition& film) const {
    const auto half = [&](double from) -> Progress {
        return [&progress, from](double done) { return !progress || progress(from + done / 2); };
    };
    std::optional<DrawnParts> parts = drawing(area, half(0));
    if (!parts) return false;
    if (film.transition)
        parts = film.transition->follow(*std::move(parts), film.ms, Transition::Mode::Moves);

    if (ground) SceneBackground::draw(painter, area, look_);
    for (std::size_t i = 0; i < parts->size(); ++i) {
        if (!half(0.5)(double(i) / double(parts->size()))) return false;
        paint(painter, (*parts)[i].primitives, look_);
    }
    return true;
}

DropVerdict CanvasScene::verdictFor(const Part& part) const {
    if (empty() || isNothing(marks_.dragged)) return {};
    return judgeDrop(marks_.dragged, part, picture(), marks_.context);
}

QVector<Part> CanvasScene::zoneAt(QPointF at) const {
    QVector<Part> machines;
    for (const diagram::ZoneArea& zone : layout_.zones) {
        if (!toQt(zone.box).contains(at)) continue;
        for (const std::uint32_t machine : zone.machines)
            machines.append(machinePart(picture().machines[machine].spec.name));
    }
    return machines;
}

} // namespace maqueta::views
