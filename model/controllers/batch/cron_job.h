// The CronJob controller: makes a Job each time that its schedule is due (pkg/controller/cronjob).
//
// A changed schedule waits for its next time. Any other change of a CronJob makes up for the latest
// missed time, as in Kubernetes.
#pragma once

#include "controllers/loop/registry.h"

namespace maqueta::controllers {

void onChangeForCronJobs(Step& step, api::Kind kind, const api::Versioned& before,
                         const api::Versioned& now);
Outcome reconcileCronJob(Sync& sync);

} // namespace maqueta::controllers
