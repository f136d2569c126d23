#include "diagram/motion/cast.h"

#include "api/kind.h"
#include "trace/beat_object.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

// A workload gets its colour with its record, so that its card need not move when its pods come.
std::string_view broughtBy(const cluster::Beat& beat) {
    if (beat.kind == cluster::BeatKind::PodCreated) return beat.get(cluster::field::workload);
    const bool workload = beat.kind == cluster::BeatKind::ObjectCreated &&
                          beat.get(cluster::field::owner).empty() &&
                          api::info(cluster::objectKind(beat)).hasPods();
    return workload ? cluster::objectName(beat) : std::string_view();
}

// "api" of a pod "api-2" that has no owner; else the name of the pod's workload.
std::string_view familyOf(const cluster::Beat& created) {
    const std::string_view name = broughtBy(created);
    const std::size_t hyphen = name.find_last_not_of("0123456789");
    const bool alone = created.kind == cluster::BeatKind::PodCreated &&
                       created.object.ends_with("/" + std::string(name));
    return alone && hyphen != std::string_view::npos && name[hyphen] == '-' ? name.substr(0, hyphen)
                                                                            : name;
}

// Returns "shop/api" for "api" and the beat of "Pod shop/api-2".
std::string castKey(const cluster::Beat& created, std::string_view workload) {
    const std::size_t from = created.object.find(' ') + 1;
    return created.object.substr(from, created.object.find('/') + 1 - from).append(workload);
}

} // namespace

bool Cast::brings(const cluster::Beat& beat) const {
    const std::string_view name = broughtBy(beat);
    return !name.empty() && entries_.size() < most && !entries_.contains(castKey(beat, name));
}

void Cast::see(const cluster::Beat& beat) {
    if (!brings(beat)) return;
    const Entry family{.place = places(), .since = beat.seq};
    const int place = entries_.emplace(castKey(beat, familyOf(beat)), family).first->second.place;
    entries_.emplace(castKey(beat, broughtBy(beat)), Entry{.place = place, .since = beat.seq});
    newest_ = beat.seq;
}

int Cast::places() const {
    int count = 0;
    for (const auto& [name, entry] : entries_) count = std::max(count, entry.place + 1);
    return count;
}

// Places are given in the order of the records: what stays keeps its own.
void Cast::forgetBeyond(cluster::RecordSeq last) {
    std::erase_if(entries_, [last](const auto& entry) { return entry.second.since > last; });
    newest_ = std::min(newest_, last);
}

std::optional<int> Cast::placeOf(std::string_view ns, std::string_view workload) const {
    const auto at = entries_.find(std::string(ns).append("/").append(workload));
    return at == entries_.end() ? std::nullopt : std::optional(at->second.place);
}

} // namespace maqueta::diagram
