#include "history/begin_reason.h"

namespace maqueta::history {
namespace {

const char* whyPastIsUnknown(BeginReason reason) {
    switch (reason) {
    case BeginReason::OtherFingerprint:
        return MAQUETA_TEXT("Refusals", "its replay did not lead to what was saved");
    case BeginReason::WithoutSecrets:
        return MAQUETA_TEXT("Refusals", "it comes from a picture without typed text or Secrets");
    case BeginReason::OtherSetting: return MAQUETA_TEXT("Refusals", "a setting was changed then");
    case BeginReason::Imported: return MAQUETA_TEXT("Refusals", "the cluster was imported then");
    case BeginReason::Preview: return MAQUETA_TEXT("Refusals", "it has not been replayed");
    case BeginReason::OtherModel: break;
    }
    return MAQUETA_TEXT("Refusals", "another version of Maqueta made it");
}

} // namespace

base::Error UnknownPast::refusal() const {
    return base::refusal(
        {MAQUETA_TEXT("Refusals", "the run before {time} cannot be drawn, because {why}"),
         {{"time", sim::clockText(until, 0)}},
         {{"why", {whyPastIsUnknown(reason)}}}});
}

} // namespace maqueta::history
