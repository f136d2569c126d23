// The building blocks of conditions. Each reads itself from JSON and describes itself in words.
// None holds a base::Text, because threads share conditions.
#pragma once

#include "api/selectors/selector.h"
#include "expectations/expectation.h"

#include <memory>
#include <optional>

namespace re2 {
class RE2;
}

namespace maqueta::expectations {

using base::Sentence;

// Reads a field whose value is one of `known`, and returns its index; 0 after a failure.
std::size_t needChoice(base::Fields& f, const char* name,
                       const std::vector<std::string_view>& known);
std::string needWord(base::Fields& f, const char* name);
std::optional<bool> maybeFlag(base::Fields& f, const char* name);
std::optional<std::int64_t> maybeCount(base::Fields& f, const char* name);
// A filter that was left out lets everything through.
inline bool fits(std::optional<bool> filter, bool value) {
    return !filter || *filter == value;
}

double share(std::int64_t some, std::int64_t all);
Sentence thereAre(std::int64_t count);
// Puts the noun into a pattern as {things}, beside its number {n} and that {value}.
void narrow(Sentence& noun, const char* pattern, std::string value = {});

// Spanish negates the verb, too, so a sentence about none is a pattern of its own.
struct Having {
    const char* none;
    const char* some;
};
inline constexpr Having clusterHas{
    MAQUETA_TEXT("Expectations", "the cluster has no {things}"),
    MAQUETA_TEXT("Expectations", "the cluster has {amount} {things}")};

// The bounds come from "count", or from "atLeast" and "atMost".
struct Bounds {
    std::int64_t least = 0;
    std::int64_t most = INT32_MAX;

    explicit Bounds(base::Fields& f);
    bool contain(std::int64_t found) const { return least <= found && found <= most; }
    // Progress, from 0 to 1. `atStart` is the count when watching began.
    double part(std::int64_t found, std::int64_t atStart = 0) const;
    Sentence amount() const;             // "at least 3"
    base::SentenceFields number() const; // A noun takes its plural from this field {n}.
    Sentence sentence(Having having, base::SentenceFields fields, Sentence things) const;
};

// The field "selector" is written as for `kubectl -l`. Without it everything is selected.
struct Selector {
    std::string text;

    explicit Selector(base::Fields& f);
    api::LabelSelector parsed() const;
    void narrow(Sentence& noun) const;
};

// The field "matches" is a regular expression of RE2, in which ^ and $ also match at each line.
class Pattern {
public:
    explicit Pattern(base::Fields& f);
    bool isIn(std::string_view text) const;
    const std::string& text() const { return text_; }

private:
    std::string text_;
    std::shared_ptr<const re2::RE2> compiled_;
};

// A tally counts how many things are as expected, and remembers the first that is not.
struct Tally {
    std::int64_t all = 0;
    std::int64_t good = 0;
    std::string first;
    Sentence why;

    void add(bool ok, auto&& name, auto&& reason) {
        ++all;
        good += ok ? 1 : 0;
        if (ok || !first.empty()) return;
        first = name();
        why = reason();
    }
    bool allGood() const { return all > 0 && good == all; }
    Mismatch mismatch() const;
};

} // namespace maqueta::expectations
