#include "story/story.h"

#include "base/strings.h"
#include "story/words.h"

namespace maqueta::story {

// The pattern is cut before it is filled, so that brackets in a user's text mark nothing.
Said saidOf(const base::Sentence& says, const std::function<std::string(const char*)>& localOf) {
    const std::string pattern = localOf(says.pattern);
    if (pattern.find('[') == std::string::npos) return {says.text(localOf), {}, {}};

    const auto filled = [&](std::string_view part) {
        return says.text([&](const char* asked) {
            return asked == says.pattern ? std::string(part) : localOf(asked);
        });
    };
    const auto [before, rest] = base::cut(pattern, '[');
    const auto [actor, after] = base::cut(rest, ']');
    return {filled(before), filled(actor), filled(after)};
}

bool isSame(const WorkloadId& one, const WorkloadId& other) {
    return one.name == other.name && one.ns == other.ns &&
           (one.kind == other.kind || one.kind.empty() || other.kind.empty());
}

bool removesWorker(const Story& story) {
    return story.goal == Goal::Drain &&
           effectOf(*story.action) == cluster::ActEffect::RemovesWorker;
}

bool hasRemovedWorker(const Story& story) {
    return removesWorker(story) && story.answer && story.answer->get(cluster::field::ok) &&
           story.answer->get(cluster::field::verb) == "deleted";
}

bool mayBeStoredLater(const Story& story) {
    namespace field = cluster::field;
    constexpr int serverError = 500;
    if (!story.answer || !story.action->get(field::replicas) || story.meanwhile.rescaled)
        return false;

    const std::string_view why = story.answer->get(field::why);
    const std::int64_t code = story.answer->get(field::code).value_or(0);
    return why.empty() ? code == 0 || code >= serverError
                       : base::isAmong(why, {"no-quorum", "no-leader"});
}

const Step* stepAt(const Story& story, Milestone milestone) {
    for (const auto& step : story.steps)
        if (step->milestone == milestone) return step.get();
    return nullptr;
}

namespace {

// Its only step is the cordon. A mere cordon has been answered before that step is told.
bool isDrainWithoutEviction(const Story& story) {
    namespace field = cluster::field;
    const bool namesNode = story.goal == Goal::Drain && !story.action->get(field::node).empty();
    return namesNode && !story.steps.empty() &&
           (!story.answer || story.answer->get(field::verb) == "drained");
}

} // namespace

base::Sentence titleOf(const Story& story) {
    if (story.steps.empty() && story.closed && story.closed->saved)
        return base::inReadersLanguage(story.closed->saved->title);
    if (const Step* eviction = story.goal == Goal::Drain && !removesWorker(story)
                                   ? stepAt(story, Milestone::Deleted)
                                   : nullptr)
        return {MAQUETA_TEXT("Story", "You drain {node}"),
                {{"node", std::string(eviction->beat->get(cluster::field::node))}}};
    if (isDrainWithoutEviction(story))
        return {MAQUETA_TEXT("Story", "You drain {node}"),
                {{"node", std::string(story.action->get(cluster::field::node))}}};
    if (story.goal == Goal::Follow)
        return {MAQUETA_TEXT("Story", "A request to {name}"),
                {{"name", std::string(story.action->get(cluster::field::name))}}};
    if (story.goal == Goal::Restore) return {MAQUETA_TEXT("Story", "You restore a snapshot")};
    if (story.steps.empty())
        return {MAQUETA_TEXT("Story", "You: {text}"), {}, {{"text", sentenceIn(*story.action)}}};

    const Step* action = stepAt(story, Milestone::Action);
    return (action ? action : story.steps.front().get())->title;
}

// The second line is read faster, or by those who have the time.
int readingLength(const Step& step) {
    return static_cast<int>(step.says.text().size() + step.why.text().size() / 2);
}

} // namespace maqueta::story
