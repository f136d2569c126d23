// A sentence for a beat: one table from kinds of beats to templates whose {fields} are filled from
// the trace, never typed in. The bold part is the essence, kept when space is short.
//
// English; views look the templates up in their translations before they fill them.
//
// How to word a caption:
// * A first-year student must understand it at the first hearing. Write a full sentence, and put
//   Kubernetes' term beside the plain one: "downloads (pulls) the image".
// * `{to} {to|pod|pods}` chooses the singular when the field is 1. Every base::Sentence and every
//   lesson can do that, and each language chooses its own forms.
// * Keep both halves together under about 110 characters, which fit while presenting.
//
// Captions and the sentences of lessons are in no fingerprint, so they can be reworded freely.
// Beat::text and the sentence of an action are, and a caption that quotes one has its wording.
#pragma once

#include "diagram/text/beat_condition.h"
#include "trace/trace.h"

#include <string>
#include <string_view>

namespace maqueta::diagram {

struct CaptionRule {
    cluster::BeatKind kind;
    When when;
    const char* bold;
    const char* rest;
    bool always = false;  // told each time, not once a story
    bool advises = false; // `rest` says what to do, so an exercise leaves it out.
};

// The rule for a beat; null when it needs no sentence.
const CaptionRule* captionRule(const cluster::Beat& beat);

// Fills {fields} of a template as valueOf() has them; {text} is what the beat says, in the
// template's language. A name without a value is left out.
std::string fillCaption(std::string_view pattern, const cluster::Beat& beat, std::string_view text);

// How many characters people read.
int captionLength(const CaptionRule& rule, const cluster::Beat& beat);

} // namespace maqueta::diagram
