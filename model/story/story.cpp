#include "story/story.h"

#include "base/strings.h"

namespace maqueta::story {

// The pattern is cut before it is filled, so that brackets in a user's text mark nothing.
Said saidOf(const base::Sentence& says, const std::function<std::string(const char*)>& localOf) {
    const std::string pattern = localOf(says.pattern);
    const auto filled = [&](std::string_view part) {
        return says.text([&](const char* asked) {
            return asked == says.pattern ? std::string(part) : localOf(asked);
        });
    };
    const auto [before, rest] = base::cut(pattern, '[');
    const auto [actor, after] = base::cut(rest, ']');
    return {filled(before), filled(actor), filled(after)};
}

// The second line is read faster, or by those who have the time.
const Step* stepAt(const Story& story, Milestone milestone) {
    for (const auto& step : story.steps)
        if (step->milestone == milestone) return step.get();
    return nullptr;
}

int readingLength(const Step& step) {
    return static_cast<int>(step.says.text().size() + step.why.text().size() / 2);
}

} // namespace maqueta::story
