// Pieces that the sentences of steps and of conclusions share.
#pragma once

#include "story/story.h"

#include <string_view>

namespace maqueta::story {

// Returns the beat's sentence, which points into the beat: "scale Deployment default/web to 5".
base::Sentence sentenceIn(const cluster::Beat& beat);
// Returns the process named in a beat's `part`, `process` or `lease`. Every controller maps to the
// controller manager.
cluster::ProcessKind processCalled(std::string_view part);
// Returns the name shown in the diagram: "Scheduler", not "kube-scheduler".
base::Sentence nameOf(cluster::ProcessKind process);
// Formats a duration: "18 s", "6 min".
base::Sentence spanOf(sim::Duration span);
// Says when a result was judged. Empty if that is now.
base::Sentence timeOfResult(sim::Time judged, sim::Time now);
// Concatenates two sentences. Either may be empty.
base::Sentence operator+(base::Sentence first, base::Sentence second);
// Parses "Pod default/web-1" into {"default", "web-1"}.
Named namedIn(std::string_view object);

// Parses a text such as "Deployment default/web".
WorkloadId workloadIn(std::string_view object);
WorkloadId workloadOfPod(const cluster::Beat& beat);

inline std::pair<std::string, std::string> number(const char* name, auto value) {
    return {name, std::to_string(value)};
}

// Names a snapshot by its number. 0 stands for data that is not in the list of snapshots.
base::Sentence nameOfBackup(std::int64_t number);

} // namespace maqueta::story
