// Describes an action in words, for hints, the cards of a recording and the steps of a grade.
#pragma once

#include "acts/intervention.h"

namespace maqueta::lessons {

// The sentence has the act's values, but none of a Secret. It is the same whether the window or a
// real kubectl has scaled, cordoned or set an image. `next` is the act that follows, if any does.
base::Sentence wordsOfAct(const cluster::Intervention& act,
                          const cluster::Intervention* next = nullptr);

// Returns "Deployment web, Service web", which can be the title of an apply.
std::string namesOfObjects(const std::vector<base::Json>& objects);

} // namespace maqueta::lessons
