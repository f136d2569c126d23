// Turns a diagnosis into the one action that a button performs.
#pragma once

#include "application/graph.h"
#include "picture/diagnosis/diagnosis.h"

namespace maqueta::application {

struct OfferedRemedy {
    base::Sentence label;
    std::string line; // What changes first, such as "cpu: 6 → 1". Empty unless it is an edit.
    cluster::Intervention act;
};

// Empty if the graph lacks the manifest of one of these objects.
cluster::EditObjects editsOf(const std::vector<cluster::FieldChange>& changes, const Graph& graph);

// Where the diagnosis has no remedy of its own, this is the fix of the graph's problem, as F8 shows
// it. The graph must be of the same moment.
std::optional<OfferedRemedy> remedyOf(const cluster::Diagnosis& diagnosis, const Graph& graph);

} // namespace maqueta::application
