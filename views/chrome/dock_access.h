// Named tab bars and the dock's grip for screen readers. Qt's own interface names a tab bar after
// its current tab and ignores accessibleName(), and it takes the grip for a filler.
#pragma once

namespace maqueta::views {

void installDockAccess();

} // namespace maqueta::views
