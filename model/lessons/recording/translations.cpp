#include "lessons/recording/translations.h"

#include "base/strings.h"

#include <algorithm>

namespace maqueta::lessons {
namespace {

using LanguageOfWords = std::string Words::*;
constexpr std::array<std::pair<LanguageOfWords, LanguageOfWords>, 2> changedAndKept{
    {{&Words::en, &Words::es}, {&Words::es, &Words::en}}};

// The two halves of a sentence are one text.
struct DraftText {
    Words* first;
    Words* second = nullptr;

    Words whole() const {
        Words out = *first;
        for (const LanguageOfWords language : {&Words::en, &Words::es})
            if (second && !(second->*language).empty())
                (out.*language)
                    .append((out.*language).empty() ? "" : " ")
                    .append(second->*language);
        return out;
    }
    void drop(LanguageOfWords language) const {
        for (Words* half : {first, second})
            if (half) (half->*language).clear();
    }
};

std::vector<DraftText> textsOfDraft(Draft& draft) {
    std::vector<DraftText> all{{&draft.title}, {&draft.subtitle},
                               {&draft.note},  {&draft.nowYou},
                               {&draft.task},  {&draft.introBold, &draft.introRest}};
    for (Pin& pin : draft.pins) {
        all.insert(all.end(), {{&pin.bold, &pin.rest}, {&pin.question.text}, {&pin.question.why}});
        for (Question::Answer& answer : pin.question.answers) all.push_back({&answer.text});
    }
    for (auto* list : {&draft.goals, &draft.rules})
        for (Goal& goal : *list) all.push_back({&goal.text});
    for (Hint& hint : draft.hints) all.push_back({&hint.text});
    return all;
}

std::vector<Words> wholeTextsOf(Draft draft) {
    std::vector<Words> all;
    for (const DraftText& text : textsOfDraft(draft)) all.push_back(text.whole());
    return all;
}

// A rewritten text has kept less than half of the old one, at its two ends.
bool isRewritten(const std::string& old, const std::string& text) {
    const auto head = std::mismatch(old.begin(), old.end(), text.begin(), text.end()).first;
    const auto tail = std::mismatch(old.rbegin(), old.rend(), text.rbegin(), text.rend()).first;
    return 2 * ((head - old.begin()) + (tail - old.rbegin())) < std::ssize(old);
}

// Returns the pair of which the text has kept only that language, or null.
const Words* pairLeftBy(const Words& text, LanguageOfWords kept, const std::vector<Words>& pairs) {
    if (text.en.empty() || text.es.empty() || base::isAmong(text, pairs)) return nullptr;
    const auto found = std::ranges::find(pairs, text.*kept, kept);
    return found == pairs.end() ? nullptr : &*found;
}

} // namespace

void followTranslations(const Draft& before, Draft& after) {
    const std::vector<Words> were = wholeTextsOf(before);
    const std::vector<DraftText> texts = textsOfDraft(after);
    for (std::size_t i = 0; i < texts.size(); ++i) {
        const Words text = texts[i].whole();
        if (text.en.empty() || text.es.empty() || base::isAmong(text, were)) continue;
        const bool typed =
            were.size() == texts.size() && (were[i].en == text.en || were[i].es == text.es);
        if (!typed) {
            if (!base::isAmong(text, after.pairs)) after.pairs.push_back(text);
            continue;
        }
        for (const auto& [changed, kept] : changedAndKept)
            if (const Words* pair = pairLeftBy(text, kept, after.pairs);
                pair && were[i].*kept == text.*kept && isRewritten(pair->*changed, text.*changed))
                texts[i].drop(kept);
    }
    // A pair is forgotten when no text has either of its languages.
    const std::vector<Words> are = wholeTextsOf(after);
    std::erase_if(after.pairs, [&](const Words& pair) {
        return std::ranges::none_of(
            are, [&](const Words& text) { return text.en == pair.en || text.es == pair.es; });
    });
}

std::vector<Finding> checkTranslations(Draft draft) {
    std::vector<Finding> notes;
    for (const DraftText& one : textsOfDraft(draft))
        for (const auto& [changed, kept] : changedAndKept)
            if (const Words text = one.whole(); pairLeftBy(text, kept, draft.pairs))
                notes.push_back(
                    {Finding::Level::Note,
                     {kept == &Words::es
                          ? MAQUETA_TEXT("Recording", "You changed “{text}”, but not its Spanish.")
                          : MAQUETA_TEXT("Recording", "You changed “{text}”, but not its English."),
                      {{"text", base::excerpt(text.*changed)}}}});
    return notes;
}

} // namespace maqueta::lessons
