// A header of its own, so that the window need not include the saved state.
#pragma once

#include "base/result.h"
#include "trace/trace.h"

#include <cstdint>

namespace maqueta::history {

// Why a run begins at a save point, and not at power-on.
enum class BeginReason : std::uint8_t {
    OtherModel,
    OtherFingerprint, // the journal was replayed, and did not lead to the save point
    WithoutSecrets,   // the values of Secrets and typed lines are left out, also in the journal
    OtherSetting,     // a person has changed a setting of the document there
    Imported,         // a real cluster was in that state
    Preview           // the past was not replayed yet (document/preview.h)
};

// The time before the save point at which a run begins. Its beats can be read, but the cluster's
// states and measurements are unknown. It is empty for a run from power-on.
struct UnknownPast {
    sim::Time until = {};
    cluster::RecordSeq nextSeq = 0; // The first record of the run itself.
    BeginReason reason = {};

    bool empty() const { return nextSeq == 0; }
    bool contains(const cluster::Beat& beat) const { return beat.seq < nextSeq; }
    // Why whatever needs one of its moments cannot be made.
    base::Error refusal() const;
};

} // namespace maqueta::history
