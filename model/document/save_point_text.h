// A save point as stored in a document: compressed, in base64. Every version reads those of all
// older ones, so a field that is added needs a default for when it is missing.
#pragma once

#include "history/save_point.h"

#include <optional>
#include <string>

namespace maqueta::document {

std::string textOf(const history::SavePoint& savePoint);
// Nullopt when it is damaged.
std::optional<history::SavePoint> savePointIn(const std::string& text);

// When a save point was made, and the fingerprint that its run had then.
struct SavePointStamp {
    sim::Time at;
    std::string fingerprint;
};
// Reads no store. Nullopt when it is damaged or has no fingerprint.
std::optional<SavePointStamp> stampIn(const std::string& text);

} // namespace maqueta::document
