// Lays out the desired state: a band with a card for each workload that etcd stores, and for each
// other object that was typed. The number of running pods is shown above a workload's card.
#pragma once

#include "diagram/layout/geometry.h"
#include "diagram/layout/scrolled_list.h"
#include "diagram/layout/workload_order.h"
#include "picture/picture.h"
#include "story/story.h"

namespace maqueta::diagram {

inline constexpr std::size_t mostRecordCards = 24; // No screen has room for more.
inline constexpr double recordButton = 1.55;       // The room for − or +, in small words.

// The parts that the diagram must include for the current story.
struct StoryParts {
    std::vector<story::WorkloadId> workloads = {};
    std::vector<story::WorkloadId> deleted = {}; // These keep a card although etcd lacks them.
    // Those of earlier stories, the latest first. They stay in sight, so that acting on one that is
    // shown replaces no other.
    std::vector<story::WorkloadId> earlier = {};
    story::Named heldPod = {}; // As in Tray.
    std::uint32_t snapshot = 0;
    bool reports = false; // The current step writes a Node's status or a Lease.

    friend bool operator==(const StoryParts&, const StoryParts&) = default;
};
StoryParts partsOf(const story::Story* story);
// Returns the one workload that a story is about, or an empty id.
story::WorkloadId soleWorkloadOf(const story::Story& story);
std::vector<story::WorkloadId> latestWorkloadsOf(const story::Stories& stories);

struct RecordCard {
    story::WorkloadId workload;
    std::string kind = {}; // Empty if etcd has no such workload.
    std::size_t rank = 0;  // When space is short, the highest ranks are left out first.
    Box box = {};
    Box count = {};
    Box fewer = {}, more = {};  // The − and + buttons. Empty if it does not scale.
    std::string shownName = {}; // In the band. "…" stands for a prefix that long names share.

    std::optional<std::size_t> inList = {}; // Its place among all workloads, and then records.
    std::optional<cluster::RecordPicture> record = {}; // Unless it is a workload's.
};

struct RecordBand {
    Box box;
    Box title;
    Box reported; // The right end of `box`. It is empty unless a step writes there.
    std::vector<RecordCard> cards;
    bool hasTwoLines = true;
    std::size_t others = 0; // Workloads and records without a card.
    double lane = 0;        // The y at which arrows run below the band.

    const RecordCard* cardOf(const story::DiagramPart& record) const; // May be null.
};

bool lacksReadyPods(const cluster::WorkloadPicture& workload);
// Chooses up to mostRecordCards cards: first the story's, then those that etcd lacks but whose
// containers still run, then those that lack Ready pods, then those of earlier
// stories, then the first in workloadOrder() that want pods, then the newest other records, and
// last the empty ones. The result has the context's namespace first, and in it the workloads in
// that order. With `first`, it takes only the workloads from that place on.
std::vector<RecordCard> recordCardsOf(const cluster::Picture& picture, const StoryParts& told,
                                      const RunOrder& order, std::string_view namePrefix = {},
                                      std::optional<std::size_t> first = {});
// Places the cards in `row`, and their counts above it. With `namesFirst`, all of them give up −
// and + before one is folded.
void placeRecordCards(std::vector<RecordCard> cards, const cluster::Picture& picture,
                      const Box& row, double words, bool namesFirst, RecordBand& band);
ScrolledList listOf(const RecordBand& band, std::optional<std::size_t> first);

} // namespace maqueta::diagram
