#include "base/sentence.h"

#include "base/strings.h"

#include "base/translated_text.h"

namespace maqueta::base {
namespace {

// The pattern of a sentence whose fields are its languages. Only its address marks it.
constexpr char englishField[] = "{en}";

std::string patternFor(const Sentence& sentence,
                       const std::function<std::string(const char*)>& localOf) {
    if (sentence.pattern != static_cast<const char*>(englishField))
        return localOf(sentence.pattern);

    //: The code of your language.
    const std::string language = localOf(MAQUETA_TEXT("Story", "en"));
    for (const auto& [code, text] : sentence.fields)
        if (code == language) return '{' + code + '}';
    return englishField;
}

// These fields hold a quantity, which has the reader's decimal sign. A version or an address has
// not.
std::string withDecimalSign(std::string_view name, const std::string& value,
                            const std::function<std::string(const char*)>& localOf) {
    const auto [whole, fraction] = cut(value, '.');
    if (fraction.empty() || !isListed(name, "product seconds length rate")) return value;

    return Sentence{MAQUETA_TEXT("Story", "{whole}.{fraction}"),
                    {{"whole", std::string(whole)}, {"fraction", std::string(fraction)}}}
        .text(localOf);
}

} // namespace

std::string fillSentence(std::string_view pattern,
                         const std::function<std::string(std::string_view)>& valueOf) {
    std::string out;
    std::size_t i = 0;
    while (i < pattern.size()) {
        const std::size_t close = pattern[i] == '{' ? pattern.find('}', i) : std::string_view::npos;
        if (close == std::string_view::npos) {
            out += pattern[i++];
            continue;
        }
        const std::string_view field = pattern.substr(i + 1, close - i - 1);
        const std::size_t one = field.find('|'), many = field.rfind('|');
        const std::string value = valueOf(field.substr(0, one));
        if (one == many)
            out += value;
        else
            out += value == "1" ? field.substr(one + 1, many - one - 1) : field.substr(many + 1);
        i = close + 1;
    }
    return out;
}

std::string Sentence::text() const {
    return text([](const char* same) { return std::string(same); });
}

std::string Sentence::text(const std::function<std::string(const char*)>& localOf) const {
    return fillSentence(patternFor(*this, localOf), [&](std::string_view name) {
        for (const auto& [key, value] : fields)
            if (key == name) return withDecimalSign(name, value, localOf);
        for (const auto& [key, part] : parts)
            if (key == name) return part.text(localOf);
        return std::string();
    });
}

std::string fill(const char* pattern, SentenceFields fields) {
    return Sentence{pattern, std::move(fields)}.text();
}

std::string remark(const char* pattern, SentenceFields fields) {
    return std::string(remarkMark) + fill(pattern, std::move(fields)) + '\n';
}

std::string warningRemark(std::string what) {
    return remark(MAQUETA_TEXT("Remarks", "Warning: {what}"), {{"what", std::move(what)}});
}

Sentence verbatim(std::string text) {
    return {"{text}", {{"text", std::move(text)}}};
}

Sentence inReadersLanguage(const TranslatedText& text) {
    if (text.empty()) return {};
    return {englishField, {text.begin(), text.end()}};
}

} // namespace maqueta::base
