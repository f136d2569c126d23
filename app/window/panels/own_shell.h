// The person's own shell can be a page of the dock. shell/ defines these functions, and left_out/
// does so for a build with MAQUETA_SHELL=OFF.
#pragma once

class QWidget;

namespace maqueta::app {

class Session;

bool runsShells();
// Returns null also where no kubectl is on the PATH: the built-in prompt can do more there.
QWidget* makeShellPage(Session& session, QWidget* parent);

} // namespace maqueta::app
