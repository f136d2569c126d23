// A path is a JSON pointer such as "/spec/replicas". These functions follow one through a manifest
// that may have any type at any place.
#pragma once

#include "base/json.h"

#include <QString>

#include <string>
#include <string_view>

namespace maqueta::views::form {

using base::Json;

// Returns null when the value is absent.
const Json& valueAt(const Json& tree, std::string_view path);
// Returns an empty text when the value is no text.
QString textAt(const Json& tree, std::string_view path = {});
// Returns false when writing there would destroy something else on the way.
bool canWriteAt(const Json& tree, std::string_view path);

// Removing a value may leave the maps around it empty.
enum class Parents : bool { Removed, Kept };
// Null removes the value. Nothing happens where canWriteAt() says no.
void writeAt(Json& tree, std::string_view path, Json value, Parents parents = Parents::Removed);

// Returns the step of a path that leads to this key of a map.
std::string stepTo(const std::string& key);
// Returns whether the path is `outer` or leads through it.
bool liesIn(std::string_view path, std::string_view outer);

} // namespace maqueta::views::form
