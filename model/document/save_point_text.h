// A milestone as it stands in a document: compressed, in base64. Every version reads those of all
// older ones, so a field that is added needs a default for when it is missing.
#pragma once

#include "history/save_point.h"

#include <optional>
#include <string>

namespace maqueta::document {

std::string textOf(const history::Milestone& milestone);
// Nullopt when it is damaged.
std::optional<history::Milestone> milestoneIn(const std::string& text);

// When a milestone was made, and the fingerprint that its run had then.
struct MilestoneStamp {
    sim::Time at;
    std::string fingerprint;
};
// Reads no store. Nullopt when it is damaged or has no fingerprint.
std::optional<MilestoneStamp> stampIn(const std::string& text);

} // namespace maqueta::document
