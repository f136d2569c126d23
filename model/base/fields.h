// Reads typed fields from JSON and remembers the first thing that was wrong, with its place. A
// field that nobody asked for is a mistake, too: most often a name that was misspelt.
#pragma once

#include "base/json.h"
#include "base/result.h"

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace maqueta::base {

// A place within another one: "journal, act 3".
Sentence within(Sentence where, const char* pattern, std::string value = {});

class Fields {
public:
    // `place` is how messages call the object: "journal".
    Fields(const Json& object, Sentence place);

    bool has(const char* name);
    const Json* find(const char* name);
    std::string text(const char* name, std::string fallback = {});
    std::string needText(const char* name);
    bool flag(const char* name, bool fallback);
    std::int64_t number(const char* name, std::int64_t fallback, std::int64_t low,
                        std::int64_t high);
    std::vector<std::string> texts(const char* name);
    // After everything was read: fails when the object holds a field that was not asked for.
    void nothingElse();
    void fail(Sentence what);
    void failWith(const Error& error); // The error names its place already.
    // What is wrong with the member of that name.
    static Sentence about(const char* pattern, std::string_view name);

    const std::optional<Error>& error() const { return error_; }
    const Sentence& place() const { return place_; }

private:
    const Json& object_;
    Sentence place_;
    std::set<std::string> asked_;
    std::optional<Error> error_;
};

} // namespace maqueta::base
