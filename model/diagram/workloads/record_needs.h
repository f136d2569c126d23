// The width that the required facts of the grid's records take: a distinct name, the kind, and how
// many pods are wanted and Ready. It is measured before any size is chosen, and depends on no
// state, so a story moves nothing.
#pragma once

#include "diagram/workloads/rows.h"

namespace maqueta::diagram {

// Widths are multiples of the small font size.
struct RecordNeeds {
    std::string prefix;             // Long names are shown without it. It may be empty.
    bool allHavePrefix = false;     // Then a heading has it, and otherwise "…" stands for it.
    std::vector<std::string> names; // Of all owners, as they are shown.
    double inTwoLines = 0;
    double inOneLine = 0;
    double growing = 1; // The part of both that grows with the size of the name.

    std::string shownName(const std::string& name) const;
};

RecordNeeds recordNeedsOf(const GridOwners& owners, const LayoutOptions& options);

base::Sentence readyCountOf(std::int64_t ready, std::int64_t wanted);

} // namespace maqueta::diagram
