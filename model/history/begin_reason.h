// The window shows this reason, and does not need the saved state for that.
#pragma once

#include <cstdint>

namespace maqueta::history {

// It says why a run begins at a save point, and not at power-on.
enum class BeginReason : std::uint8_t {
    OtherModel,
    OtherFingerprint, // the journal was replayed, and did not lead to the save point
    WithoutSecrets,   // placeholders stand for the values of Secrets, also in the journal
    OtherSetting,     // a person has changed a setting of the document there
    Imported          // a real cluster was in that state
};

} // namespace maqueta::history
