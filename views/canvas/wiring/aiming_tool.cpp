#include "views/canvas/wiring/aiming_tool.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/wiring/board_geometry.h"
#include "views/style/announce.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <algorithm>

namespace maqueta::views {
namespace {

constexpr std::size_t mostJudgedEnds = 200; // The window must not wait for a large board.
constexpr double smallestWireEnd = 32;      // pixels

} // namespace

double AimingTool::pixels(double count) const {
    return count / view().zoom();
}

std::vector<AimingTool::Target> AimingTool::validTargets(QPointF near) const {
    const diagram::Board& board = *scene().board();
    std::vector<Target> ends;
    std::set<application::ObjectId> gated;
    // A policy takes a wire at its gate, which lies above its fence.
    for (auto it = board.elements.rbegin(); it != board.elements.rend(); ++it) {
        if (!isWireEnd(board, *it) || gated.contains(it->id)) continue;
        if (it->form == diagram::Element::Form::Gate) gated.insert(it->id);
        ends.push_back({endIdOf(board, *it), toQt(it->box)});
    }
    std::ranges::stable_sort(
        ends, {}, [&](const Target& end) { return QLineF(near, end.box.center()).length(); });
    ends.resize(std::min(ends.size(), mostJudgedEnds));
    std::erase_if(ends, [&](const Target& end) {
        return !judge(end.id, application::Use::Environment) &&
               !judge(end.id, application::Use::Files);
    });
    return ends;
}

AimingTool::Target AimingTool::targetAt(QPoint at) const {
    const auto ends = wireEndsAt(*scene().board(), view().mapToScene(at), pixels(smallestWireEnd));
    if (ends.empty()) return {};
    if (scene().board()->isFigure)
        return {endIdOf(*scene().board(), *ends.front()), toQt(ends.front()->box)};

    // A line in a card does not hide the card. A card does hide the fence around it.
    const diagram::Element* meant = ends.front();
    for (const diagram::Element* end : ends) {
        if (end->form == diagram::Element::Form::Fence) continue;
        if (std::ranges::contains(glowing_, end->id, &Target::id)) return {end->id, toQt(end->box)};
        if (meant->form == diagram::Element::Form::Line) meant = end;
    }
    return {meant->id, toQt(meant->box)};
}

void AimingTool::beginAiming(QPointF near) {
    near_ = near;
    aimedOn_ = scene().board()->arrangement;
    glowing_ = validTargets(near);
    judged_ = false;
}

// A zoom or a panel that opens gives the elements other boxes.
void AimingTool::follow() {
    if (!aimedOn_ || aimedOn_ == scene().board()->arrangement) return;
    beginAiming(near_);
    for (const Target& end : glowing_)
        if (end.id == target_.id) target_ = end;
}

void AimingTool::aimAt(const Target& target, Qt::KeyboardModifiers held) {
    using application::Use;
    const Use use = held & Qt::ShiftModifier ? Use::Files : Use::Environment;
    const bool same = judged_ && target.id == target_.id && use == use_;
    target_ = target;
    view().viewport()->update();
    if (same) return;
    judged_ = true;
    use_ = use;
    const cluster::EditObjects before = std::move(wire_.act);
    wire_ = judge(target.id, use);
    label_ = labelOfWire(wire_);
    if (wire_ && !view().forkNote().isEmpty()) label_.lines << view().forkNote();
    if (!wire_.withFiles.empty())
        label_.keys.append({DropText::tr("Shift"), sentenceText(wire_.withFiles)});
    label_.keys.append({DropText::tr("Esc"), DropText::tr("cancel")});
    if (!label_.says.isEmpty()) announce(view(), label_.text());
    if (wire_.act != before) Q_EMIT view().editPreviewed(wire_.act);
}

// The cluster may have changed since the label was written.
application::Wire AimingTool::finishAiming() {
    application::Wire wire = judge(target_.id, use_);
    cancel();
    return wire;
}

void AimingTool::cancel() {
    glowing_.clear();
    aimedOn_ = nullptr;
    target_ = {};
    label_ = {};
    judged_ = false;
    view().viewport()->update();
    if (std::exchange(wire_, {})) Q_EMIT view().editPreviewed({});
}

void AimingTool::drawScene(Drawing& d) const {
    const double out = pixels(3);
    const QMarginsF around(out, out, out, out);
    for (const Target& end : glowing_)
        d.box(end.box + around, 3 * out, {}, d.look()(Tone::Leader, 0.35), pixels(5));
    if (wire_ && !target_.box.isNull())
        d.box(target_.box + around, 3 * out, d.look()(Tone::Leader, 0.10), d(Tone::Leader),
              pixels(2.5));
}

void AimingTool::drawLabel(Drawing& d, const WireLabel& label, const QRectF& beside,
                           const QRectF& spared) const {
    drawWireLabel(d, label, view().mapFromScene(beside).boundingRect(), view().viewport()->rect(),
                  view().viewportTransform().mapRect(spared));
}

} // namespace maqueta::views
