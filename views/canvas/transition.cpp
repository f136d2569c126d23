#include "views/canvas/transition.h"

#include "base/check.h"
#include "base/strings.h"
#include "diagram/motion/pose.h"

#include <algorithm>
#include <cmath>

namespace maqueta::views {
namespace {

using Motion = Primitive::Motion;

QPointF partway(QPointF from, QPointF to, double done) {
    return from + (to - from) * done;
}

QRectF partway(const QRectF& from, const QRectF& to, double done) {
    return {partway(from.topLeft(), to.topLeft(), done),
            partway(from.bottomRight(), to.bottomRight(), done)};
}

// A colour that is missing is the other one, see-through.
QColor partway(QColor from, QColor to, double done) {
    if (from == to) return to;
    if (!from.isValid()) (from = to).setAlpha(0);
    if (!to.isValid()) (to = from).setAlpha(0);

    return mixed(from, to, done);
}

// The same words in another ink, or a box that has become another.
bool becomes(const Primitive& from, const Primitive& to) {
    const auto *text = std::get_if<Primitive::Text>(&from.what),
               *newText = std::get_if<Primitive::Text>(&to.what);
    if (text && newText) return text->letters == newText->letters;

    const auto *box = std::get_if<Primitive::Box>(&from.what),
               *newBox = std::get_if<Primitive::Box>(&to.what);
    if (!box || !newBox || box->isDot != newBox->isDot) return false;
    const double heights = box->box.height() / newBox->box.height();
    return heights > 0.5 && heights < 2;
}

Primitive partway(const Primitive& from, Primitive to, double done) {
    const bool isSame = from.what == to.what && from.scale == to.scale;
    to.motion = !isSame ? Motion::Changes : from.at != to.at ? Motion::Glides : Motion::Rests;
    to.at = partway(from.at, to.at, done);
    to.scale = std::lerp(from.scale, to.scale, done);
    to.opacity = std::lerp(from.opacity, to.opacity, done);

    if (auto* text = std::get_if<Primitive::Text>(&to.what))
        text->ink = partway(std::get<Primitive::Text>(from.what).ink, text->ink, done);
    if (auto* box = std::get_if<Primitive::Box>(&to.what)) {
        const auto& old = std::get<Primitive::Box>(from.what);
        box->box = partway(old.box, box->box, done);
        box->radius = std::lerp(old.radius, box->radius, done);
        box->width = std::lerp(old.width, box->width, done);
        box->fill = partway(old.fill, box->fill, done);
        box->border = partway(old.border, box->border, done);
    }
    return to;
}

// For each primitive of `to`, the one of `from` that it continues, or null. Of several, that is the
// nearest, once the part has moved `by`.
std::vector<const Primitive*> originsOf(const Primitives& from, const Primitives& to, QPointF by) {
    std::vector<const Primitive*> origins(to.size());
    std::vector<bool> isTaken(from.size());
    const auto match = [&](const auto& isAlike, double reach) {
        for (std::size_t i = 0; i < to.size(); ++i) {
            std::optional<std::size_t> best;
            double nearest = reach;
            for (std::size_t k = 0; k < from.size() && !origins[i]; ++k) {
                const double distance = (from[k].at + by - to[i].at).manhattanLength();
                if (isTaken[k] || distance >= nearest || !isAlike(from[k], to[i])) continue;
                best = k;
                nearest = distance;
            }
            if (best) origins[i] = &from[*best];
            if (best) isTaken[*best] = true;
        }
    };

    const auto isEqual = [](const Primitive& a, const Primitive& b) { return a.what == b.what; };
    match(isEqual, 0.5);
    match(becomes, 0.5);
    match(isEqual, 400);
    match(becomes, 60);
    return origins;
}

// `size` is 0 where the part is not there, and 1 where it is whole.
DrawnPart partlyThere(DrawnPart part, double size, bool goes, bool onlyFades) {
    constexpr double smallest = 0.3, fall = 34;
    const bool stays = onlyFades || part.change == Change::Fades,
               falls = goes && !stays && part.change == Change::Falls;
    const double scale = stays || falls ? 1 : std::lerp(smallest, 1, size);
    const QPointF centre = part.box.center(), down(0, falls ? fall * (1 - size) : 0);

    for (Primitive& each : part.primitives) {
        each.at = partway(centre, each.at, scale) + down;
        each.scale *= scale;
        each.opacity *= size;
        if (!stays) each.motion = Motion::Changes;
    }
    part.box = QRectF(partway(centre, part.box.topLeft(), scale) + down, part.box.size() * scale);
    return part;
}

} // namespace

DrawnPart blend(const DrawnPart* from, const DrawnPart* to, double done, bool onlyFades) {
    MAQUETA_CHECK(from || to);
    if (!from || !to)
        return partlyThere(from ? *from : *to, from ? 1 - done : done, !to, onlyFades);

    const bool stays = onlyFades || to->change == Change::Fades;
    const QPointF by = stays ? QPointF() : to->box.topLeft() - from->box.topLeft();
    DrawnPart out{to->key, to->part,   stays ? to->box : partway(from->box, to->box, done),
                  {},      to->change, to->isBelowMotion};
    std::vector<const Primitive*> origins = originsOf(from->primitives, to->primitives, by);
    const auto addFaded = [&](Primitive each, QPointF shift, double opacity) {
        each.at += shift;
        each.opacity *= opacity;
        each.motion = by.isNull() ? Motion::Rests : Motion::Glides;
        out.primitives.push_back(std::move(each));
    };

    // What fades out keeps its depth, so that an old ground covers no words.
    const Primitive* old = from->primitives.data();
    const auto addOldBefore = [&](const Primitive* end) {
        for (; old < end; ++old)
            if (!base::isAmong(old, origins)) addFaded(*old, by * done, 1 - done);
    };

    for (std::size_t i = 0; i < origins.size(); ++i)
        if (onlyFades && origins[i] && origins[i]->bounds() != to->primitives[i].bounds())
            origins[i] = nullptr;
    for (std::size_t i = 0; i < origins.size(); ++i) {
        if (!origins[i]) {
            addFaded(to->primitives[i], by * (done - 1), done);
            continue;
        }
        addOldBefore(origins[i]);
        out.primitives.push_back(partway(*origins[i], to->primitives[i], done));
    }
    addOldBefore(from->primitives.data() + from->primitives.size());
    return out;
}

DrawnPart Transition::Track::shownAt(double ms) {
    if (began && ms - *began >= transitionMs) {
        began.reset();
        from.reset();
    }
    if (!began) return to;

    const double done = diagram::inOutCubic((ms - *began) / transitionMs);
    DrawnPart shown = goes ? blend(&to, nullptr, done, onlyFades)
                           : blend(from ? &*from : nullptr, &to, done, onlyFades);
    shownBox = shown.box;
    return shown;
}

// A part that is on its way turns only for another place, so a number that counts does not blur.
void Transition::Track::aimAt(DrawnPart part, double ms, Mode mode) {
    const bool differs = std::exchange(goes, false) || part.primitives != to.primitives;
    if (differs && mode != Mode::Cuts && (!began || part.box != to.box)) {
        from = shownAt(ms);
        std::erase_if(from->primitives, [](const Primitive& each) { return each.opacity < 0.2; });
        began = ms;
        onlyFades = mode == Mode::Fades;
    }
    to = std::move(part);
}

// What the last drawing lacks stays in its old place until it has shrunk.
void Transition::addGoing(DrawnParts& shown, double ms, Mode mode) {
    for (auto at = tracks_.begin(); at != tracks_.end();) {
        Track& track = at->second;
        if (track.seen != drawings_ && !std::exchange(track.goes, true)) {
            track.began = mode != Mode::Cuts ? std::optional(ms) : std::nullopt;
            track.onlyFades = mode == Mode::Fades;
        }
        if (track.goes) {
            DrawnPart part = track.shownAt(ms);
            if (track.began)
                shown.insert(shown.begin() + std::ptrdiff_t(std::min(track.place, shown.size())),
                             std::move(part));
        }
        at = track.goes && !track.began ? tracks_.erase(at) : std::next(at);
    }
}

DrawnParts Transition::follow(DrawnParts drawing, double ms, Mode mode) {
    const bool eases = mode != Mode::Cuts && !tracks_.empty();
    DrawnParts shown;
    ++drawings_;
    for (DrawnPart& part : drawing) {
        if (part.primitives.empty()) continue;

        const auto [at, isNew] = tracks_.try_emplace(part.key);
        Track& track = at->second;
        if (part.change == Change::Cuts || track.seen == drawings_) { // Two parts may have one key.
            if (isNew) tracks_.erase(at);
            shown.push_back(std::move(part));
            continue;
        }

        track.aimAt(std::move(part), ms, isNew ? Mode::Cuts : mode);
        if (isNew && eases) track.began = ms;
        if (isNew) track.onlyFades = mode == Mode::Fades;
        track.seen = drawings_;
        track.place = shown.size();
        shown.push_back(track.shownAt(ms));
    }

    addGoing(shown, ms, eases ? mode : Mode::Cuts);
    isRunning_ = std::ranges::any_of(
        tracks_, [](const auto& each) { return each.second.began.has_value(); });
    return shown;
}

void Transition::rebase(const QTransform& change) {
    const auto move = [&](DrawnPart& part) {
        part.box = change.mapRect(part.box);
        for (Primitive& each : part.primitives) {
            each.at = change.map(each.at);
            each.scale *= change.m11();
        }
    };
    for (auto& [key, track] : tracks_) {
        move(track.to);
        if (track.from) move(*track.from);
    }
}

// A part that rests above a gliding one hides it, as a badge does on the network.
Part Transition::movingPartAt(QPointF at) const {
    const auto glides = [](const Track& track) {
        return track.began && track.from && track.from->box != track.to.box;
    };

    const Track* top = nullptr;
    for (const auto& [key, track] : tracks_) {
        const QRectF& box = glides(track) ? track.shownBox : track.to.box;
        if (!track.goes && track.to.part && box.contains(at) && (!top || track.place > top->place))
            top = &track;
    }
    return top && glides(*top) ? top->to.part : Part();
}

} // namespace maqueta::views
