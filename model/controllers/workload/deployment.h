// The Deployment controller: ReplicaSets for pod templates, one after the other
// (pkg/controller/deployment).
#pragma once

#include "api/kinds/pod.h"
#include "controllers/loop/registry.h"

namespace maqueta::controllers {

// Each reconcile of a Deployment asks which of its ReplicaSets has its template, and comparing two
// reads every field. So the answers are kept. Holding a template keeps it from being edited.
class TemplateMatches {
public:
    static constexpr bool relocatable = true;
    using Template = sim::Cow<api::PodTemplate>;
    // It keeps at most one answer more than the Deployment has `sets`.
    bool same(const Template& ofDeployment, const Template& ofSet, std::size_t sets);

private:
    Template ofDeployment_;
    sim::Cow<std::vector<std::pair<Template, bool>>> answers_;
};

void onChangeForDeployments(Step& step, api::Kind kind, const api::Versioned& before,
                            const api::Versioned& now);
Outcome reconcileDeployment(Sync& sync);

} // namespace maqueta::controllers
