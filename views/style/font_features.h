// Names are drawn letter by letter. By their contextual alternates Inter would draw "app4x7" as
// "app4×7", and JetBrains Mono would join "--" and "!=" into signs. Qt can switch a feature of a
// font off only since 6.7, and without shaping there would be no kerning either.
#pragma once

namespace maqueta::views {

// Gives Qt copies of the faces in use whose feature "calt" does nothing. They take the place of the
// installed ones, in this application alone. Only the first call in an application does any work.
// A variable font stays as it is.
void dropContextualAlternates();

} // namespace maqueta::views
