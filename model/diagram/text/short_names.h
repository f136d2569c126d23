// Shortens names so that they still differ. Names of Kubernetes objects and machines are ASCII.
#pragma once

#include <functional>
#include <span>
#include <string>
#include <vector>

namespace maqueta::diagram {

// Both return the piece that most of the names have and that saves the most letters, or nothing.
// A prefix ends in a hyphen.
std::string sharedPrefixOf(std::span<const std::string> names);
std::string sharedEndingOf(std::span<const std::string> names);

// Returns the prefix that a shortened name loses first, or nothing.
std::string droppablePrefixOf(const std::string& name, std::span<const std::string> all);

// Returns the name if it fits. Otherwise returns as much of it as fits, with "…" for the rest. What
// is kept tells it from each of `all`, where any choice does.
std::string distinctPartOf(const std::string& name, std::span<const std::string> all,
                           const std::function<bool(const std::string&)>& fits);
// Shortens the name inside a text, such as "web ×5", so that the other words stay whole.
std::string withShorterName(const std::string& text, const std::string& name,
                            std::span<const std::string> all,
                            const std::function<bool(const std::string&)>& fits);

// The same for each name in a text: one of `all`, a very long word, or one with a hyphen or a
// slash, such as a pod's name or a key. Returns nothing if the text is too long even so.
std::string withShorterNames(const std::string& text, std::span<const std::string> all,
                             const std::function<bool(const std::string&)>& fits);

} // namespace maqueta::diagram
