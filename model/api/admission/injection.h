// What admission gave to the pods of an imported workload. The import writes it as JSON into an
// annotation of the workload, the controllers hand that to each new pod, and admission applies it:
//
//   changes    {path, index, to} inserts into a list of the spec. {path, from, to} replaces a
//              value, unless the template has been edited there. A path enters lists by name.
//   labels     The labels that were added.
//   byWebhook  A mutating webhook matched, so nothing is given while none matches and answers.
//   differ     The pods disagreed, and the youngest was taken.
#pragma once

#include "api/admission/options.h"
#include "api/registry/object_source.h"

namespace maqueta::api::admission {

inline constexpr std::string_view injectedMark = "maqueta.dev/injected";

// Null when the annotation is missing or is no JSON.
base::Json injectionOf(const ObjectMeta& meta);
void handOnInjection(const ObjectMeta& owner, ObjectMeta& made);
// Applies the pod's annotation, and removes it.
void inject(Pod& pod, const ObjectSource& source, PodSpecCache* cache = nullptr);

// With the defaults that only pods get.
base::Json specTreeOf(const sim::Cow<PodSpec>& spec);

} // namespace maqueta::api::admission
