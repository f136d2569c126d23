// Names are drawn letter by letter. By their contextual alternates Inter would draw "app4x7" as
// "app4×7", and JetBrains Mono would join "--" and "!=" into signs. Qt can switch a feature of a
// font off only since 6.7, and without shaping there would be no kerning either.
#pragma once

class QFont;

namespace maqueta::views {

// Switches the font's feature "calt" off. An older Qt gets copies of the faces in use, in which the
// feature does nothing. They take the place of the installed ones, in this application alone, and a
// variable font stays as it is. Only FreeType is known to take such copies.
void dropContextualAlternates(QFont& font);

} // namespace maqueta::views
