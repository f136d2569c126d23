#pragma once

#include "api/admission/chain.h"

namespace maqueta::api {

struct AdmissionConfig {
    bool priority = true, serviceAccount = true, tokenVolume = true;
};
inline std::optional<Failure> admitPod(Pod& pod, const AdmissionConfig& config,
                                       const ObjectSource* source, std::nullptr_t,
                                       std::string_view) {
    RequestContext context;
    context.source = source;
    return admission::mutate({.operation = Verb::Create, .object = pod, .context = context},
                             {"ServiceAccount", config.priority ? "" : "Priority"});
}

} // namespace maqueta::api
