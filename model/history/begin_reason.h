// A header of its own, so that the window need not include the saved state.
#pragma once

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

} // namespace maqueta::history
