// The search finds nodes, workloads and pods by a part of their name, or by a selector of labels.
#pragma once

#include "cluster/picture/picture.h"

namespace maqueta::cluster {

struct SearchHit {
    std::string kind; // It is "Node", "Pod" or the kind of a workload.
    std::string ns;
    std::string name;
    std::string node = {}; // A pod is bound to it.
};

struct SearchResult {
    // Nodes come first, then workloads, then pods. Among each, whole names lead, and then those
    // that begin so.
    std::vector<SearchHit> hits;
    std::vector<std::uint32_t> nodes; // It has all that were found, as indices of machines.
    std::size_t pods = 0;             // So many were found.
    bool byLabel = false;
};

// "app=web,tier!=db" and "zone in (a,b)" are selectors, and so is a label's key that no name has. A
// workload is found by the labels of its pods. Of any other text each word must be a part of
// "namespace/name", or the kind. It returns at most `most` hits of each of the three sorts.
SearchResult searchPicture(const Picture& picture, std::string_view text, std::size_t most);

} // namespace maqueta::cluster
