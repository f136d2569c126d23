// The command that does what an action does.
#pragma once

#include "acts/intervention.h"
#include "api/view/cluster_view.h"

namespace maqueta::code {

// Both are empty for an action without a command: one on the hardware, or one of a real client.
// The first has one line, and names a file in place of a manifest. No value of a Secret is in it.
// Without `withValues`, a patch is left out, too.
std::string commandOf(const cluster::Intervention& act, const api::ClusterView& objects,
                      bool withValues = true);
// The same with all that it needs, to be pasted into a shell.
std::string scriptOf(const cluster::Intervention& act, const api::ClusterView& objects);

// Returns the line that the action has typed into a shell, or an empty one. The values of a new
// Secret are masked.
std::string typedLineOf(const cluster::Intervention& act);

} // namespace maqueta::code
