// The answer of `maqueta whatif`, as text and as JSON.
#pragma once

#include "base/json.h"
#include "whatif/answer.h"

namespace maqueta::document {
struct Origin;
}

namespace maqueta::app {

// Lists the assumptions of the run, and then those of the import. The origin may be null.
std::vector<std::string> assumptionsOf(const std::vector<base::Sentence>& ofRun,
                                       const document::Origin* origin);
void printAssumptions(const std::vector<std::string>& assumed);

// Both leave out the assumptions.
void printAnswer(const whatif::Answer& answer);
base::Json answerJson(const whatif::Answer& answer);

} // namespace maqueta::app
