#include "expectations/terms.h"

#include <re2/re2.h>

namespace maqueta::expectations {

std::size_t needChoice(base::Fields& f, const char* name,
                       const std::vector<std::string_view>& known) {
    const std::string given = f.needText(name);
    std::string list;
    for (std::size_t i = 0; i < known.size(); ++i) {
        if (known[i] == given) return i;
        list.append(i == 0 ? "" : ", ").append(known[i]);
    }
    f.fail({MAQUETA_TEXT("Refusals", "{name} is \"{given}\", and can be: {known}"),
            {{"name", name}, {"given", given}, {"known", list}}});
    return 0;
}

std::string needWord(base::Fields& f, const char* name) {
    std::string word = f.needText(name);
    if (word.empty())
        f.fail(base::Fields::about(MAQUETA_TEXT("Refusals", "{name} is empty"), name));
    return word;
}

std::optional<bool> maybeFlag(base::Fields& f, const char* name) {
    return f.has(name) ? std::optional(f.flag(name, false)) : std::nullopt;
}

std::optional<std::int64_t> maybeCount(base::Fields& f, const char* name) {
    return f.has(name) ? std::optional(f.number(name, 0, 0, INT32_MAX)) : std::nullopt;
}

double share(std::int64_t some, std::int64_t all) {
    return all <= 0 ? 0 : std::clamp(static_cast<double>(some) / static_cast<double>(all), 0., 1.);
}

Sentence thereAre(std::int64_t count) {
    return {count == 0 ? MAQUETA_TEXT("Expectations", "there is none")
                       : MAQUETA_TEXT("Expectations", "there {count|is|are} {count}"),
            {{"count", std::to_string(count)}}};
}

void narrow(Sentence& noun, const char* pattern, std::string value) {
    Sentence narrower{pattern, {noun.fields.front(), {"value", std::move(value)}}};
    narrower.parts.push_back({"things", std::move(noun)});
    noun = std::move(narrower);
}

Bounds::Bounds(base::Fields& f) {
    const auto count = maybeCount(f, "count"), atLeast = maybeCount(f, "atLeast"),
               atMost = maybeCount(f, "atMost");
    if (!count && !atLeast && !atMost)
        f.fail({MAQUETA_TEXT("Refusals", "count is missing; atLeast or atMost would do, too")});
    if (count && (atLeast || atMost))
        f.fail({MAQUETA_TEXT("Refusals", "count does not go with atLeast or atMost")});
    least = count.value_or(atLeast.value_or(least));
    most = count.value_or(atMost.value_or(most));
    if (least > most) f.fail({MAQUETA_TEXT("Refusals", "atLeast is more than atMost")});
}

double Bounds::part(std::int64_t found, std::int64_t atStart) const {
    if (contain(found)) return 1;
    return found < least ? share(found, least) : share(atStart - found, atStart - most);
}

Sentence Bounds::amount() const {
    return {least == most       ? MAQUETA_TEXT("Expectations", "exactly {least}")
            : most == INT32_MAX ? MAQUETA_TEXT("Expectations", "at least {least}")
            : least == 0        ? MAQUETA_TEXT("Expectations", "at most {most}")
                                : MAQUETA_TEXT("Expectations", "between {least} and {most}"),
            {{"least", std::to_string(least)}, {"most", std::to_string(most)}}};
}

base::SentenceFields Bounds::number() const {
    return {{"n", std::to_string(most == 0 ? 1 : most == INT32_MAX ? least : most)}};
}

Sentence Bounds::sentence(Having having, base::SentenceFields fields, Sentence things) const {
    return {most == 0 ? having.none : having.some,
            std::move(fields),
            {{"amount", amount()}, {"things", std::move(things)}}};
}

Selector::Selector(base::Fields& f) : text(f.text("selector")) {
    if (const auto read = api::parseLabelSelector(text); !read)
        f.fail({MAQUETA_TEXT("Refusals", "selector cannot be read: {why}"),
                {{"why", read.error().message}}});
}

api::LabelSelector Selector::parsed() const {
    if (text.empty()) return {};
    const auto read = api::parseLabelSelector(text);
    return read ? *read : api::LabelSelector();
}

void Selector::narrow(Sentence& noun) const {
    if (!text.empty())
        expectations::narrow(noun, MAQUETA_TEXT("Expectations", "{things} with {value}"), text);
}

Pattern::Pattern(base::Fields& f)
    : text_(needWord(f, "matches"))
    , compiled_(std::make_shared<const RE2>("(?m)" + text_, RE2::Quiet)) {
    if (!compiled_->ok())
        f.fail({MAQUETA_TEXT("Refusals", "matches is no regular expression: {why}"),
                {{"why", RE2(text_, RE2::Quiet).error()}}});
}

bool Pattern::isIn(std::string_view text) const {
    return RE2::PartialMatch({text.data(), text.size()}, *compiled_);
}

Mismatch Tally::mismatch() const {
    if (all == 0) return {.was = thereAre(0)};
    return {{all == 1 ? MAQUETA_TEXT("Expectations", "{first} is not")
                      : MAQUETA_TEXT("Expectations", "{bad} of {all} are not, first {first}"),
             {{"first", first}, {"bad", std::to_string(all - good)}, {"all", std::to_string(all)}}},
            why};
}

} // namespace maqueta::expectations
