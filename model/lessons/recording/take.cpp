#include "lessons/recording/take.h"

#include "api/names.h"
#include "code/command.h"
#include "lessons/values.h"
#include "machines/options.h"
#include "picture/picture.h"
#include "story/plots.h"
#include "trace/beat_object.h"

#include <algorithm>

namespace maqueta::lessons {
namespace {

bool endsAtRandom(std::string_view name) {
    constexpr std::size_t letters = 5;
    return name.size() > letters &&
           name.find_first_not_of(api::names::generatedLetters, name.size() - letters) ==
               std::string_view::npos;
}

} // namespace

Footage footageOf(document::Document document) {
    Footage out;
    for (const history::Act* act : document.journal.path()) out.acts.push_back(*act);
    document.journal = {};
    document.cursor = {};
    document.handIn = nullptr;
    document.recording = nullptr;
    document.typedTexts.clear();
    out.cluster = std::move(document);
    return out;
}

std::shared_ptr<const cluster::Beat> Take::beat(cluster::RecordSeq seq) const {
    const auto found =
        std::ranges::partition_point(beats, [&](const auto& one) { return one->seq < seq; });
    return found != beats.end() && (*found)->seq == seq ? *found : nullptr;
}

std::string Take::renamed(std::string text, const Instead& instead) const {
    for (const auto& [name, pod] : pods)
        for (std::size_t at = text.find(name); at != std::string::npos;) {
            const std::string other = instead(name, pod);
            text.replace(at, name.size(), other);
            at = text.find(name, at + other.size());
        }
    return text;
}

std::string Take::lastTypedLine(sim::Time begin, sim::Time at) const {
    std::string last;
    for (const auto& act : acts) {
        if (act->spot.at < begin || act->spot.at > at) continue;

        const std::string line = code::typedLineOf(act->done);
        if (line.empty()
                ? !cluster::followsTypedLine(act->done) && !cluster::continuesSession(act->done)
                : line != "clear")
            last = line;
    }
    return last;
}

std::string Take::nameless(std::string text) const {
    return renamed(std::move(text),
                   [](const std::string&, const GeneratedPod& pod) { return pod.workload + "-…"; });
}

Follower::Follower(const document::Document& cluster, cluster::Configuration configuration)
    : world_(cluster.topology, std::move(configuration), cluster.seed) {
    take_.cluster = cluster;
}

base::Status Follower::follow(std::optional<Follower>& follower, const Footage& footage,
                              sim::Time to, Stop stop, bool actsThen) {
    if (!follower || !follower->leadsTo(footage, to, actsThen)) {
        auto configuration = footage.cluster.settings.configuration();
        if (!configuration) return configuration.error();
        follower.emplace(footage.cluster, *std::move(configuration));
    }
    follower->take_.cluster = footage.cluster;
    while (follower->done_.size() < footage.acts.size()) {
        const history::Act& act = footage.acts[follower->done_.size()];
        if (act.at > to || (act.at == to && !actsThen)) break;
        if (!follower->runTo(act.at, stop)) return cancelled();
        follower->play(act, footage.isRoutine && footage.isRoutine(act.what));
    }
    if (!follower->runTo(to, stop)) return cancelled();
    return {};
}

bool Follower::leadsTo(const Footage& footage, sim::Time to, bool actsThen) const {
    const document::Document& mine = take_.cluster;
    const std::vector<history::Act>& acts = footage.acts;
    if (mine.topology != footage.cluster.topology || mine.settings != footage.cluster.settings ||
        mine.seed != footage.cluster.seed || world_.now() > to || acts.size() < done_.size())
        return false;
    if (!actsThen && !done_.empty() && done_.back().at == to) return false;
    return std::equal(done_.begin(), done_.end(), acts.begin()) &&
           (acts.size() == done_.size() || acts[done_.size()].at >= world_.now());
}

bool Follower::runTo(sim::Time to, Stop stop) {
    do {
        if (stop && *stop) return false;
        world_.runUntil(std::min(to, world_.now() + sim::seconds(1)), *this);
        take_.end = world_.now();
    } while (world_.now() < to);
    return true;
}

void Follower::play(const history::Act& act, bool routine) {
    done_.push_back(act);
    Take::Act kept{.spot = {world_.now(), world_.nextSeq()},
                   .done = act.ofOtherModel ? standIns_.fitted(act.what, world_) : act.what,
                   .portable = {}};
    const cluster::Picture before =
        routine ? cluster::Picture() : cluster::pictureOf(world_, {.system = true});
    if (!world_.apply(kept.done, act.number, *this) || routine) return;
    kept.portable =
        withTexts(withoutPreconditions(document::toJson(kept.done)), [&](const std::string& text) {
            // A pod that is gone cannot be found by a reference. The act failed on it here, and
            // fails as well on a name that no pod has.
            return take_.renamed(references_.portable(literal(text), before),
                                 [](const std::string&, const Take::GeneratedPod& pod) {
                                     return pod.workload + "-gone";
                                 });
        });
    for (const auto& [name, reference] : references_.known())
        if (const auto pod = take_.pods.find(name); pod != take_.pods.end())
            pod->second.reference = reference;
    take_.acts.push_back(std::make_shared<const Take::Act>(std::move(kept)));
}

void Follower::notePod(const cluster::Beat& beat) {
    const std::string name(cluster::objectName(beat));
    if (beat.kind == cluster::BeatKind::PodCreated) {
        const std::string workload = cluster::valueOf("workload", beat);
        if (workload.empty() || workload == name || !endsAtRandom(name)) return;
        const std::size_t from = beat.object.find(' ') + 1;
        take_.pods.try_emplace(
            name, Take::GeneratedPod{.ns = beat.object.substr(from, beat.object.find('/') - from),
                                     .workload = workload,
                                     .created = beat.seq,
                                     .number = take_.pods.size() + 1});
    }
    const auto pod = take_.pods.find(name);
    if (pod == take_.pods.end()) return;
    if (beat.kind == cluster::BeatKind::PodScheduled)
        pod->second.node = cluster::valueOf("node", beat);
    if (beat.kind == cluster::BeatKind::PodDeleted || beat.kind == cluster::BeatKind::ObjectDeleted)
        if (pod->second.deleted == 0) pod->second.deleted = beat.seq;
}

void Follower::onBeat(const cluster::Beat& beat) {
    if (cluster::objectKind(beat) == "Pod") notePod(beat);
    if (beat.kind == cluster::BeatKind::Acted || story::plotFor(beat))
        take_.stops.push_back({beat.at, beat.seq});
    take_.beats.push_back(std::make_shared<const cluster::Beat>(beat));
}

void Follower::onTransit(const cluster::Transit& transit) {
    take_.messages.push_back({transit.sent, transit.seq});
}

} // namespace maqueta::lessons
