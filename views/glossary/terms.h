// This table has the words of a first course in Kubernetes, in the order of the alphabet.
#pragma once

#include <span>

namespace maqueta::views {

struct TermSource {
    // Kubernetes calls it so in every language. A kind, a process or a pod's reason finds its entry
    // by this word.
    const char* word;
    const char* plain; // This and the next are translated.
    const char* says;
};

std::span<const TermSource> allTerms();

} // namespace maqueta::views
