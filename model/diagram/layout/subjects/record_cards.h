// etcd's records of workloads, as cards in a band: the desired state. Above each stands how many of
// its pods run.
#pragma once

#include "diagram/layout/geometry.h"
#include "diagram/layout/workload_order.h"
#include "picture/picture.h"
#include "story/story.h"

namespace maqueta::diagram {

inline constexpr std::size_t mostRecordCards = 6;

// What a story needs to be drawn.
struct StoryParts {
    std::vector<story::WorkloadId> workloads = {};
    std::vector<story::WorkloadId> deleted = {}; // Each keeps its place, without a record.
    std::uint32_t snapshot = 0;
    bool reports = false; // Its step writes reported state.

    friend bool operator==(const StoryParts&, const StoryParts&) = default;
};
StoryParts partsOf(const story::Story* story);

struct RecordCard {
    story::WorkloadId workload;
    std::string kind = {}; // It is empty when there is no record.
    std::size_t rank = 0;  // Where there is no room for all, the highest go.
    Box box = {};
    Box count = {};
    Box fewer = {}, more = {}; // They are empty where it cannot be scaled, or has no room.
};

struct RecordBand {
    Box box;
    Box title;
    Box reported; // The right end of `box`. It is empty unless a step writes there.
    std::vector<RecordCard> cards;
    std::size_t others = 0; // Workloads without a card.
    double lane = 0;        // The y below it at which arrows run.
};

// The story's workloads, those whose containers run without a record, and then the first others.
// They stand in the order of `hueOf`, which is the order in which they came.
std::vector<RecordCard> recordCardsOf(const cluster::Picture& picture, const StoryParts& told,
                                      const HueOf& hueOf);
// Puts them into the row, and their counts above it.
void placeRecordCards(std::vector<RecordCard> cards, const cluster::Picture& picture,
                      const Box& row, double words, RecordBand& band);

} // namespace maqueta::diagram
