#include "lessons/recording/outline.h"

#include "lessons/act_words.h"
#include "lessons/exercise/tools.h"
#include "lessons/recording/anchors.h"

#include <algorithm>

namespace maqueta::lessons {
namespace {

using PlacedPin = Outline::PlacedPin;

// The goals are judged so long after the last act, unless the teacher has put the end later.
constexpr sim::Duration usualSettling = sim::minutes(2);

bool isTold(const Pin& pin) {
    return pin.kind == Pin::Kind::Sentence || pin.kind == Pin::Kind::Question;
}

PlacedPin findPlace(const Pin& pin, const Take& take) {
    PlacedPin out{.pin = pin.id, .spot = {pin.anchor.was}, .beat = beatOf(pin.anchor, take)};
    if (out.beat)
        out.spot = {out.beat->at + pin.anchor.after, pin.anchor.after.ns == 0 ? out.beat->seq : 0};
    else if (pin.anchor.beat && isTold(pin))
        out.state = PlacedPin::State::Lost;
    return out;
}

std::vector<PlacedPin> placesInOrder(const Draft& draft, const Take& take) {
    using Key = std::tuple<sim::Time, cluster::RecordSeq, Pin::Kind>;
    std::vector<std::pair<Key, PlacedPin>> keyed;
    for (const Pin& pin : draft.pins) {
        PlacedPin place = findPlace(pin, take);
        cluster::RecordSeq seq = place.spot.seq;
        if (seq == 0 && !isTold(pin)) seq = UINT64_MAX;
        // A sentence between beats stays behind the one before it, if they share an instant.
        if (seq == 0 && !keyed.empty() && keyed.back().second.spot.at == place.spot.at)
            seq = std::get<1>(keyed.back().first);
        const Key key{place.spot.at, seq, isTold(pin) ? Pin::Kind::Sentence : pin.kind};
        keyed.emplace_back(key, std::move(place));
    }
    std::stable_sort(keyed.begin(), keyed.end(),
                     [](const auto& a, const auto& b) { return a.first < b.first; });
    std::vector<PlacedPin> out;
    out.reserve(keyed.size());
    for (auto& one : keyed) out.push_back(std::move(one.second));
    return out;
}

std::vector<ActRole> rolesOf(const Draft& draft, const Take& take, const Outline& outline,
                             bool watched) {
    const OpenedLesson* origin = draft.origin.get();
    std::vector<ActRole> out;
    for (const auto& act : take.acts) {
        const Spot& spot = act->spot;
        const std::size_t i = out.size();
        const bool wasHidden = origin && i < origin->acts.size() && spot.at == origin->acts[i].at &&
                               origin->acts[i].role == ActRole::Hidden;
        const bool hidden = spot.at < outline.begin || (spot.at == outline.begin && wasHidden);
        const bool solves =
            outline.turn && (spot.at > outline.turn->at ||
                             (spot.at == outline.turn->at && spot.seq > outline.turn->seq));
        if (solves)
            out.push_back(ActRole::Solution);
        else
            out.push_back(hidden || !watched ? ActRole::Hidden : ActRole::Watched);
    }
    return out;
}

base::Sentence withoutPodNames(base::Sentence sentence, const Take& take) {
    for (auto& field : sentence.fields) field.second = take.nameless(field.second);
    for (auto& part : sentence.parts) part.value = withoutPodNames(part.value, take);
    return sentence;
}

void addSteps(Outline& outline, const Take& take) {
    std::string session;
    for (std::size_t i = 0; i < take.acts.size(); ++i) {
        const Take::Act& act = *take.acts[i];
        const ActRole role = outline.roles[i];
        if (role == ActRole::Solution)
            for (const auto& [name, tool] : toolNames)
                outline.needed.*tool = outline.needed.*tool || toolsFor(act.done).*tool;
        const std::string before = std::exchange(session, cluster::sessionOf(act.done));
        const bool goesOn =
            cluster::continuesSession(act.done) || (!session.empty() && session == before);
        if (goesOn && !outline.steps.empty() && outline.steps.back().role == role) continue;
        const base::Sentence what =
            wordsOfAct(act.done, i + 1 < take.acts.size() ? &take.acts[i + 1]->done : nullptr);
        outline.steps.push_back({.spot = {act.spot.at},
                                 .role = role,
                                 .what = withoutPodNames(what, take),
                                 .onlyTypes = cluster::continuesSession(act.done)});
    }
}

// Sets `turn` and `end` from their markers, and flags the sentences and questions after the turn.
// Returns where the first sentence or question before the turn lies.
std::optional<Spot> readMarkers(Outline& out, const Draft& draft) {
    std::optional<Spot> firstTold;
    for (PlacedPin& place : out.places) {
        const Pin& pin = *draft.pin(place.pin);
        if (pin.kind == Pin::Kind::Turn) out.turn = place.spot;
        if (pin.kind == Pin::Kind::End) out.end = place.spot;
        if (!isTold(pin) || place.state == PlacedPin::State::Lost) continue;
        if (out.turn)
            place.state = PlacedPin::State::AfterTurn;
        else if (!firstTold)
            firstTold = place.spot;
    }
    return firstTold;
}

void chooseBeginAndRoles(Outline& out, const Draft& draft, const Take& take,
                         const std::optional<Spot>& firstTold) {
    // An opened lesson that shows actions without any sentence keeps showing them.
    const OpenedLesson* origin = draft.origin.get();
    const bool watched =
        firstTold || !out.turn || (origin && origin->beats.empty() && origin->turn == out.turn->at);
    out.begin = watched ? draft.begin : out.turn->at;
    if (out.turn) out.begin = std::min(out.begin, out.turn->at);
    out.roles = rolesOf(draft, take, out, watched);

    // Begin earlier if the class would miss the first sentence.
    if (firstTold && !isSeen(*firstTold, out, take)) {
        out.begin = std::max(firstTold->at - sim::seconds(1), sim::Time{});
        out.roles = rolesOf(draft, take, out, watched);
    }
}

} // namespace

const PlacedPin* Outline::placeOf(std::string_view pin) const {
    const auto found = std::ranges::find(places, pin, &PlacedPin::pin);
    return found == places.end() ? nullptr : &*found;
}

bool isSeen(const Spot& record, const Outline& outline, const Take& take) {
    if (record.at != outline.begin) return record.at > outline.begin;
    if (record.seq == 0 || outline.begin == sim::Time{}) return true;
    // What the cluster does by itself at the first instant is part of the starting state.
    for (std::size_t i = 0; i < take.acts.size(); ++i)
        if (outline.roles[i] != ActRole::Hidden) return take.acts[i]->spot.seq <= record.seq;
    return false;
}

sim::Time usualBegin(const Take& take, sim::Time now) {
    constexpr sim::Time clusterIsUp = sim::Time{} + sim::seconds(20);
    const auto opens = [](const Take::Act& act) {
        const auto* apply = std::get_if<cluster::ApplyObjects>(&act.done);
        return apply && !apply->texts.empty();
    };
    std::size_t staged = 0;
    sim::Time objectsExist;
    for (std::size_t i = 0; i < take.acts.size() && take.acts[i]->spot.at <= now; ++i) {
        const Take::Act& act = *take.acts[i];
        if (opens(act)) objectsExist = act.spot.at + sim::seconds(1);
        if (opens(act) || act.spot.at <= clusterIsUp)
            staged = i + 1;
        else if (!std::holds_alternative<cluster::AddMachine>(act.done))
            break;
    }
    if (staged == take.acts.size()) return std::max(now, objectsExist);
    const sim::Time first = take.acts[staged]->spot.at;
    const sim::Time before = first <= now ? first - sim::seconds(2) : now;
    return std::min(first, std::max(before, objectsExist));
}

Outline outlineOf(const Draft& draft, const Take& take) {
    Outline out;
    out.places = placesInOrder(draft, take);
    const std::optional<Spot> firstTold = readMarkers(out, draft);
    chooseBeginAndRoles(out, draft, take, firstTold);

    out.needed = {.workloads = false, .terminal = false};
    addSteps(out, take);
    for (const auto& [name, tool] : toolNames)
        out.tools.*tool = out.tools.*tool || out.needed.*tool;
    out.tools = draft.tools.value_or(out.tools);

    if (!out.turn) {
        out.end.reset();
        return out;
    }
    const sim::Time last =
        take.acts.empty() ? out.turn->at : std::max(out.turn->at, take.acts.back()->spot.at);
    if (!out.end || out.end->at < last) out.end = Spot{last + usualSettling};
    return out;
}

std::vector<base::Sentence> hintsFrom(const Outline& outline, std::size_t most) {
    std::vector<std::string> places;
    std::vector<base::Sentence> steps;
    for (const Outline::Command& step : outline.steps) {
        if (step.role != ActRole::Solution || step.onlyTypes) continue;
        for (const auto& [name, value] : step.what.fields)
            if ((name == "machine" || name == "node" || name == "object") && !value.empty() &&
                std::ranges::find(places, value) == places.end())
                places.push_back(value);
        if (steps.empty() || steps.back().parts.front().value.text() != step.what.text())
            steps.push_back({steps.empty() ? MAQUETA_TEXT("Recording", "Try this: {act}.")
                                           : MAQUETA_TEXT("Recording", "Then: {act}."),
                             {},
                             {{"act", step.what}}});
    }
    constexpr std::size_t mostPlaces = 3;
    std::string list;
    for (std::size_t i = 0; i < std::min(places.size(), mostPlaces); ++i)
        list.append(i == 0 ? "" : ", ").append(places[i]);
    if (!list.empty())
        steps.insert(steps.begin(),
                     {MAQUETA_TEXT("Recording", "Look at {things}."), {{"things", list}}});
    steps.resize(std::min(steps.size(), most));
    return steps;
}

} // namespace maqueta::lessons
