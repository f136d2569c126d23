// People share a picture without knowing what is embedded in it, and any text may be a password.
// No search finds them all, and a simulation with parts removed misleads. So a picture has the
// whole simulation or none, and this decides whether it may have one without being asked.
#pragma once

#include "document/document.h"

namespace maqueta::document {

// Whether a person brought any text but names, in any branch. What is not known to be Maqueta's own
// counts as theirs. Submissions, recordings and editors are not read, because no picture has them.
bool holdsOwnText(const Document& document);
bool holdsOwnText(const application::SideFile& corrections);

} // namespace maqueta::document
