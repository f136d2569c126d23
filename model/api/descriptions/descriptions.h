// Each kind and each common field has a sentence of our own, which `kubectl explain` shows.
//
// The window's forms show some of them as the help of a field. Only those are marked for
// translation: kubectl speaks English.
#pragma once

#include <span>
#include <string_view>

namespace maqueta::api {

struct Description {
    // The kinds ("Pod") or fields ("PodSpec.nodeName") that the sentence describes, separated by
    // spaces. The fields of "Object" are those of every kind.
    std::string_view subjects;
    const char* says = nullptr;
};

std::span<const Description> kindSentences();
std::span<const Description> podSentences();
std::span<const Description> workloadSentences();
std::span<const Description> objectSentences();

// Returns null when the subject has no sentence.
const char* descriptionOf(std::string_view subject);

} // namespace maqueta::api
