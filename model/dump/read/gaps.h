// Finds what a dump lacks, from what it has. A part that leaves no trace in the rest is not found.
#pragma once

#include "api/kind.h"
#include "base/json.h"
#include "base/sentence.h"

#include <map>
#include <set>

namespace maqueta::dump::reading {

// What the files show besides their objects.
struct Coverage {
    std::map<std::string, std::size_t> lists = {}; // Counts by kind, such as "PodList".
    std::size_t emptyPodLists = 0;
    std::set<std::string> bundled = {}; // Namespaces with a file of pods in a support bundle.
    bool isMustGather = false;
    bool hasWholeList = false; // kubectl has printed a list to its end.
    bool hasKnownGap = false;  // Damage or an error already explains why there is no pod.

    std::size_t count(const std::string& list) const;
    bool isClusterInfo() const;
};

// False of kinds such as Secret and Event, whose absence changes no what-if.
bool affectsAnswers(api::Kind kind);

// The most telling sentence comes first.
std::vector<base::Sentence> gapsIn(const std::vector<base::Json>& objects,
                                   const Coverage& coverage);

// Whether the last value of a YAML file is only the beginning of an object. `before` is the object
// that was read before it, or null. Manifests have no status and no uid, and so never count as cut.
bool isCutOff(const base::Json& last, api::Kind kind, const base::Json& before, bool endsInLine);

} // namespace maqueta::dump::reading
