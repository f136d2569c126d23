// `maqueta whatif` asks a question of a copy of a document's cluster.
#pragma once

#include "app/whatif/report_request.h"

#include <string>
#include <vector>

namespace maqueta::app {

int whatIfCommand(const std::vector<std::string>& words, WriteReport writeReport = nullptr);

} // namespace maqueta::app
