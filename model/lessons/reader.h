// A Reader takes the parts of a lesson from JSON, and remembers the first thing that was wrong,
// with its place. So what a lesson lacks is an error, never an empty caption in front of a class.
#pragma once

#include "base/fields.h"
#include "lessons/lesson.h"

namespace maqueta::lessons {

// The document fields that a lesson's `stage` may have.
inline constexpr std::array clusterFields{"topology", "settings", "seed",        "layout",
                                          "notes",    "groupBy",  "nodeColumns", "nodeRows"};

class Reader {
public:
    const std::optional<base::Error>& error() const { return error_; }
    // Ends the reading of these fields.
    void take(base::Fields& f);

    // Calls `read` with the fields of a member that is an object, if there is one.
    void object(base::Fields& f, const char* name, const std::function<void(base::Fields&)>& read);
    // Calls `read` with the fields of each item of a list, which may be missing.
    void each(base::Fields& f, const char* name, std::size_t most,
              const std::function<void(base::Fields&)>& read);

    Words words(base::Fields& f, const char* name);
    Words needWords(base::Fields& f, const char* name);
    static sim::Duration milliseconds(base::Fields& f, const char* name);
    static Timing timing(base::Fields& f);
    std::vector<ScriptAct> acts(base::Fields& f, const char* name);
    // Actions timed from one moment instead of from beats. Returned in time order.
    std::vector<ScriptAct> timedActs(base::Fields& f, const char* name);

private:
    std::optional<base::Error> error_;
};

// Refuses a "format" above the newest that this program reads.
base::Status checkFormatNumber(base::Fields& f, int newest);

Exercise readExercise(Reader& reader, base::Fields& f);

} // namespace maqueta::lessons
