// The terms of a first course in Kubernetes, in alphabetical order.
#pragma once

#include <span>

namespace maqueta::views {

struct TermSource {
    // Kubernetes' term, which is never translated. A kind, a process or a pod's reason finds its
    // entry by this word.
    const char* word;
    const char* plain; // This and the next are translated.
    const char* says;
};

std::span<const TermSource> allTerms();

} // namespace maqueta::views
