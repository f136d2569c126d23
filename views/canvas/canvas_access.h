// The canvas for screen readers: every part of the picture as a child with a name, a role, a
// description and a place. Children come and go with the picture; nothing is kept but their ids.
#pragma once

namespace maqueta::views {

// Qt ignores all calls but the first.
void installCanvasAccess();

} // namespace maqueta::views
