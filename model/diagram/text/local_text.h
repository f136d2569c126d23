// The model writes patterns, and is told how the reader's language has them.
#pragma once

#include "base/sentence.h"

#include <functional>

namespace maqueta::diagram {

// Returns the pattern of a sentence in the reader's language. An empty one leaves it English.
using LocalPattern = std::function<std::string(const char*)>;

inline std::string localText(const base::Sentence& sentence, const LocalPattern& local) {
    return local && !sentence.empty() ? sentence.text(local) : sentence.text();
}

} // namespace maqueta::diagram
