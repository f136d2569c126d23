#include "views/canvas/wiring/board_edits.h"

#include "application/editing/rename.h"
#include "diagram/application/board.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/object_ids.h"
#include "views/canvas/wiring/wire_label.h"
#include "views/editor/edit_answer.h"
#include "views/style/announce.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <QScopeGuard>

#include <algorithm>

namespace maqueta::views {
namespace {

// The objects of one file follow each other more closely than this. It is the cluster's time,
// because a person can slow that down or stop it in the middle of a file.
constexpr sim::Duration structureRest = sim::seconds(2);

} // namespace

bool BoardEdits::startsWires(const application::ObjectId& id) const {
    return application::startsWires(*scene().board()->graph->find(id));
}

application::Wire BoardEdits::wire(const application::ObjectId& from,
                                   const application::ObjectId& to, application::Use use) const {
    return application::wire(*scene().board()->graph, from, to, use);
}

application::Wire BoardEdits::unwire(const Part& edge) const {
    return application::unwire(*scene().board()->graph, idOf(edge.object), idOf(edge.to));
}

const application::Graph* BoardEdits::graph() const {
    return scene().board() ? scene().board()->graph.get() : scene().frame().application.get();
}

std::optional<QString> BoardEdits::nameOf(const Part& part) const {
    const bool isObject = part.kind == Part::Kind::Object || part.kind == Part::Kind::Pod;
    if (!isObject || !graph() || !graph()->find(idOf(part.object))) return {};
    return part.object.name;
}

application::Wire BoardEdits::rename(const Part& part, const QString& name) const {
    if (name.isEmpty()) return {};
    application::ObjectId renamed = idOf(part.object);
    renamed.name = name.toStdString();
    const auto act = application::rename(*graph(), idOf(part.object), renamed.name);
    if (!act) {
        const QString why =
            DropText::tr("%1 is not renamed: %2").arg(part.object.name, errorText(act.error()));
        return {.says = base::verbatim(why.toStdString())};
    }

    const QString says = DropText::tr("%1 is now called %2").arg(part.object.name, name);
    return {.act = *act, .says = base::verbatim(says.toStdString()), .made = renamed};
}

void BoardEdits::carryOut(const application::Wire& wire) {
    sent_ = wire;
    Q_EMIT view().editWanted(wire.act);
}

void BoardEdits::moveUnits(const CardMoves& moves) {
    if (moves.isEmpty()) return;
    settle();
    // The next key must find the units where this one has put them.
    diagram::LayoutOptions options = view().currentFrame().options();
    for (const auto& [key, at] : scene().board()->places) options.positions[key] = at;
    for (const auto& [key, at] : moves) options.positions[key.toStdString()] = {at.x(), at.y()};
    view().preview(std::move(options));
    Q_EMIT view().cardsMoved(moves);
}

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): Qt owns the queued call.
void BoardEdits::tidyUp() {
    if (!scene().board() || scene().board()->isLive || tidied_.valid()) return;

    diagram::LayoutOptions options = scene().frame().options();
    options.positions.clear();
    const auto layOut = [options, picture = scene().frame().picture,
                         graph = scene().board()->graph] {
        return diagram::boardOf(picture.get(), options, graph).places;
    };
    if (!scene().isBoardLarge()) return moveAllTo(layOut());

    tidied_ = std::async(std::launch::async, [this, layOut] {
        const auto report = qScopeGuard([this] {
            QMetaObject::invokeMethod(
                this, [this] { moveAllTo(tidied_.get()); }, Qt::QueuedConnection);
        });
        return layOut();
    });
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

void BoardEdits::moveAllTo(const Places& places) {
    if (!scene().board() || scene().board()->isLive) return;

    CardMoves moves;
    for (const auto& [key, at] : places) moves.append({toQString(key), toQt(at)});
    moveUnits(moves);
    view().fit();
}

void BoardEdits::settle() {
    building_ = scene().board() != nullptr;
    report();
}

// The places of a presented figure are not those of the cards.
void BoardEdits::report() {
    if (!scene().board() || scene().board()->isLive || scene().isArranging()) return;
    const std::map<std::string, diagram::Point>& kept = scene().frame().options().positions;
    std::map<std::string, diagram::Point> places = scene().board()->places;
    // A unit that makes way for the words of a problem returns when that is mended.
    const bool mayReturn = !scene().board()->graph->problems.empty();
    std::erase_if(places, [&](const auto& place) {
        const auto known = kept.find(place.first);
        return known != kept.end() && (mayReturn || distance(known->second, place.second) < 0.5);
    });
    if (!places.empty()) Q_EMIT view().placesSettled(places);
}

void BoardEdits::answer(const EditAnswer& said) {
    const application::Wire wire = std::exchange(sent_, {});
    if (!wire) return;
    announce(view(), said.ok ? labelOfWire(wire).text() : said.message);
    if (!said.ok) {
        if (ifRefused_) ifRefused_();
        return;
    }
    taken_ = wire;
    showResult();
}

void BoardEdits::showResult() {
    if (!taken_) return;
    if (!taken_.made.empty() && view().boxOf(partOf(taken_.made)).isNull()) return;
    const application::Wire wire = std::exchange(taken_, {});
    // What was just made keeps the keyboard, so that F2 renames it.
    if (!wire.made.empty())
        view().showPart(partOf(wire.made));
    else if (!wire.asked.empty())
        Q_EMIT view().fieldWanted(partOf(wire.asked), toQString(wire.askedField));
}

void BoardEdits::watchStructure() {
    const diagram::Board& board = *scene().board();
    std::vector<std::string> keys;
    for (const auto& place : board.places) keys.push_back(place.first);
    const std::size_t links = board.graph ? board.graph->edges.size() : 0;
    const std::string& groupBy = scene().frame().options().groupBy;
    const bool regrouped = std::exchange(groupBy_, groupBy) != groupBy;
    if (keys == keys_ && links == links_ && !regrouped) return;
    const bool another = keys_.size() > 1 && std::ranges::none_of(keys_, [&](auto& key) {
                             return board.places.contains(key);
                         });
    if (another || regrouped) building_ = false;
    keys_ = std::move(keys);
    links_ = links;
    changedAt_ = scene().picture().now;
    atRest_ = false;
}

void BoardEdits::follow() {
    if (!scene().board()) {
        building_ = false;
        if (taken_.made.empty()) taken_ = {};
        return showResult();
    }
    watchStructure();
    const sim::Time now = scene().picture().now;
    if (!atRest_ && (now >= changedAt_ + structureRest || now + structureRest <= changedAt_)) {
        atRest_ = true;
        report();
    }
    showResult();
}

} // namespace maqueta::views
