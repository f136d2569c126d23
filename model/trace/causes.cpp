#include "trace/causes.h"

#include "base/strings.h"

#include <algorithm>
#include <array>
#include <utility>

namespace maqueta::cluster {
namespace {

const Beat* find(const std::vector<Beat>& beats, RecordSeq seq) {
    const auto at = std::lower_bound(beats.begin(), beats.end(), seq,
                                     [](const Beat& b, RecordSeq s) { return b.seq < s; });
    return seq != 0 && at != beats.end() && at->seq == seq ? &*at : nullptr;
}

// The API server that took a pod tells of its creation when etcd has answered it. By then the
// scheduler or a kubelet may have heard of the pod from another server, and told what they did.
bool mayOvertakeCreation(const Beat* beat, const Beat& created) {
    using enum BeatKind;
    constexpr std::array kinds = {NodesFiltered,    NodesScored,  PodDecided,
                                  PodUnschedulable, PodScheduled, PodHeard};
    return beat && beat->object == created.object && base::isAmong(beat->kind, kinds);
}

} // namespace

std::vector<Cause> causesOf(const std::vector<Beat>& beats, RecordSeq beat, std::size_t longest) {
    std::vector<Cause> causes;
    const Beat* link = find(beats, beat);
    for (std::size_t links = 0; link && links < longest; ++links) {
        const Beat* first = find(beats, link->because[0]);
        const Beat* second = find(beats, link->because[1]);
        // What overtook a creation follows it in the chain, and the pod was there by then.
        Beat told = *link;
        for (; told.kind == BeatKind::PodCreated && mayOvertakeCreation(first, told);
             first = find(beats, first->because[0])) {
            if (links == 0) continue; // it did not lead to the creation
            causes.push_back({*first});
            told.at = first->at;
        }
        if (told.kind == BeatKind::PodCreated && second) first = std::exchange(second, nullptr);
        causes.push_back({std::move(told)});
        if (first && second && first != second) causes.push_back({*second, true});
        link = first ? first : second;
    }
    if (link && !causes.empty() && causes.back().also) causes.pop_back(); // cut off: of no use
    std::reverse(causes.begin(), causes.end());
    return causes;
}

} // namespace maqueta::cluster
