// Sentences with {names} in them, filled from fields, so that a sentence of another language can be
// put in the place of the English one before it is filled.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

// Marks a text for the translators' tools, which are told of this macro (CMakeLists.txt,
// "translations"); in the program it is the text itself. The model links no Qt.
#define MAQUETA_TEXT(context, text) text

namespace maqueta::base {

using SentenceFields = std::vector<std::pair<std::string, std::string>>;

// Calls valueOf(name) for each {name}; a brace without its partner stays as it is.
// {name|pod|pods} is the first form where the value is 1, and else the second.
std::string fillSentence(std::string_view pattern,
                         const std::function<std::string(std::string_view)>& valueOf);

// std::pair asks how its members are constructed, which Sentence cannot tell while it is defined.
template <class T>
struct Named {
    std::string name;
    T value;
};

struct Sentence {
    const char* pattern = "";
    SentenceFields fields = {};
    // Fields that are sentences of their own, and so are said in another language, too.
    std::vector<Named<Sentence>> parts = {};

    bool empty() const { return *pattern == '\0'; }

    // In English; or with what localOf(pattern) gives in the place of each pattern.
    std::string text() const;
    std::string text(const std::function<std::string(const char*)>& localOf) const;
};

// The English text of a pattern.
std::string fill(const char* pattern, SentenceFields fields);

// A line that the model adds to what simulated programs print. It is English, as is all of a run,
// and the terminal translates it for display (views/terminal/remarks.h).
inline constexpr std::string_view remarkMark = "[model] ";
std::string remark(const char* pattern, SentenceFields fields = {});
std::string warningRemark(std::string what);

// Of a text that has one language only: a name, a path, what another program said.
Sentence verbatim(std::string text);

} // namespace maqueta::base
