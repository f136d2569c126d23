// Everything that the window knows about what-ifs at one moment. Plain data from the session. Data
// behind a pointer never changes, so a view compares pointers.
#pragma once

#include "base/result.h"
#include "whatif/weak_spots/weak_spots.h"

#include <memory>
#include <optional>

namespace maqueta::cluster {
struct Picture;
}

namespace maqueta::document {
struct Origin;
}

namespace maqueta::views {

struct RemedyState {
    whatif::WeakSpot spot;
    std::optional<whatif::TriedRemedy> tried = {}; // Missing until the trial is over.
};

// Each progress is a percentage, and is unset while that work is not running.
struct WhatIfState {
    whatif::Question question = {};                 // Only changes; the fit is asked separately.
    std::shared_ptr<const RemedyState> remedy = {}; // The question shows this remedy.
    std::optional<int> asking = {};
    std::shared_ptr<const base::Error> refusal = {};
    std::shared_ptr<const whatif::Answer> answer = {};
    bool outdated = false;   // The cluster was changed since. The answer and the fit are then null.
    bool afterwards = false; // The branch of the answer is shown.
    bool speaks = false;     // The frame's caption tells of the answer.
    // While the branch is run to its end, the board shows that end already.
    std::optional<int> winding = {};
    std::shared_ptr<const cluster::Picture> end = {};

    std::optional<whatif::Workload> fitOf = {};
    std::vector<base::Json> fitManifests = {};
    std::optional<int> fitting = {};
    std::shared_ptr<const base::Error> fitRefusal = {};
    std::shared_ptr<const whatif::Fit> fit = {};

    std::optional<int> searching = {};
    std::shared_ptr<const whatif::WeakSpots> spots = {};
    bool spotsOutdated = false;                          // If so, the spots are null.
    std::shared_ptr<const document::Origin> origin = {}; // The doubts point into it.

    bool asked() const { return remedy || !question.changes.empty(); }
    friend bool operator==(const WhatIfState&, const WhatIfState&) = default;
};

} // namespace maqueta::views
