// Writes out the stories of a moment for its save point.
#pragma once

#include "base/translated_text.h"
#include "picture/picture.h"
#include "story/teller.h"

namespace maqueta::story {

using base::Translate;

// `teller` must have seen the beats up to the time of `now`.
SavedStories savedStoriesOf(const Teller& teller, const cluster::Picture& now, Translate spanish);

} // namespace maqueta::story
