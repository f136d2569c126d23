#include "views/canvas/tools/list_scroller.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/object_ids.h"
#include "views/style/drawing.h"

#include <QWheelEvent>

namespace maqueta::views {
namespace {

// Rows go by a few at a time, and a band by pages.
std::size_t entriesOfNotch(const diagram::ScrolledList& list) {
    constexpr std::size_t mostRows = 3;
    return list.isVertical ? std::min(mostRows, list.following) : list.following;
}

} // namespace

bool ListScroller::wheel(const QWheelEvent& event) {
    if (scene().empty() || event.modifiers() != Qt::NoModifier) return false;

    const diagram::ScrolledList& list = scene().layout().list;
    const QPointF at = view().mapToScene(event.position().toPoint());
    const bool isSideways = std::abs(event.angleDelta().x()) > std::abs(event.angleDelta().y());
    if (!list.hidesSome() || !toQt(list.box).contains(at) || (list.isVertical && isSideways))
        return false;

    constexpr int notch = QWheelEvent::DefaultDeltasPerStep;
    Scrolling& scrolling = views_[view().subject()];
    turned_ += isSideways ? event.angleDelta().x() : event.angleDelta().y();
    for (; turned_ <= -notch; turned_ += notch) goForward(scrolling);
    for (; turned_ >= notch; turned_ -= notch) goBack(scrolling);
    return true;
}

void ListScroller::goForward(Scrolling& scrolling) {
    const diagram::ScrolledList& list = scene().layout().list;
    if (list.showsEnd()) return;

    scrolling.steps.push_back(list.first + entriesOfNotch(list));
    show(scrolling);
}

// A list may begin in the middle, at the page of its open record.
void ListScroller::goBack(Scrolling& scrolling) {
    const diagram::ScrolledList& list = scene().layout().list;
    const std::size_t before = list.first;
    if (!scrolling.steps.empty()) {
        scrolling.steps.pop_back();
        show(scrolling);
    }
    if (before == 0 || scene().layout().list.first < before) return;

    scrolling.steps = {before - 1};
    show(scrolling);
}

void ListScroller::show(const Scrolling& scrolling) {
    scene().scrollList(scrolling.steps.empty() ? std::nullopt
                                               : std::optional(scrolling.steps.back()));
    scrolled_();
}

// What is newly selected, or told of, comes into sight.
void ListScroller::follow() {
    const auto story = scene().frame().story;
    const api::ObjectId told = story ? diagram::soleWorkloadOf(*story) : api::ObjectId{};
    const Part part = view().selection().value(0);
    const api::ObjectId selected =
        part.kind == Part::Kind::Object ? idOf(part.object) : api::ObjectId{};

    Scrolling& scrolling = views_[view().subject()];
    const auto isNewAndHidden = [&](api::ObjectId& last, const api::ObjectId& now) {
        const auto isIt = [&](const api::ObjectId& each) { return story::isSame(each, now); };
        return std::exchange(last, now) != now && !now.empty() &&
               std::ranges::none_of(scene().layout().list.shown, isIt);
    };
    const bool missesSelected = isNewAndHidden(scrolling.selected, selected);
    const bool missesTold = isNewAndHidden(scrolling.told, told);
    const bool isOutdated = missesSelected || missesTold || !scene().layout().list.hidesSome();
    if (!isOutdated || scrolling.steps.empty()) return;

    scrolling.steps.clear();
    show(scrolling);
}

void ListScroller::drawScene(Drawing& d) const {
    constexpr double thickness = 4, inside = 4, ends = 12, shortest = 24;
    const diagram::ScrolledList& list = scene().layout().list;
    if (!list.hidesSome() || list.box.empty()) return;

    const QRectF box = toQt(list.box);
    const double track = (list.isVertical ? box.height() : box.width()) - 2 * ends;
    const double length = std::max(shortest, track * double(list.following) / double(list.all));
    const double share =
        double(list.first) / double(std::max<std::size_t>(1, list.all - list.following));
    const double from = ends + (track - length) * share;

    const QPointF begin = list.isVertical ? box.topLeft() + QPointF(inside, from)
                                          : box.bottomLeft() + QPointF(from, 0);
    QPainterPath bar(begin);
    bar.lineTo(begin + (list.isVertical ? QPointF(0, length) : QPointF(length, 0)));
    d.stroke(bar, d(Tone::InkFaint), thickness);
}

} // namespace maqueta::views
