// A process's environment variables. Its children share them until one of them changes something.
#pragma once

#include "sim/cow.h"

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace maqueta::shell {

using Words = std::vector<std::string>;

class Environment {
public:
    using Variables = std::vector<std::pair<std::string, std::string>>;

    const std::string* find(std::string_view name) const;
    std::string_view value(std::string_view name) const; // empty if unset
    void set(std::string_view name, std::string value);
    void add(const Environment& more) {
        for (const auto& [name, value] : more.all()) set(name, value);
    }
    // Like set() for each, but quick. No two of them may have the same name.
    void setDistinct(Variables more);
    void erase(std::string_view name);
    const Variables& all() const { return *variables_; } // in order of insertion

private:
    sim::Cow<Variables> variables_;
};

} // namespace maqueta::shell
