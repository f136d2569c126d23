// Judges what the HorizontalPodAutoscaler and the CronJob controller decide, from tables of inputs
// and right answers. Each line is an independent JSON object of one of these forms:
// * `hpa`: the controller's options, the spec, and `steps`. Each step has a time, the replicas and
//   the pods (requests, use, readiness); its `answer` is the wanted count and the conditions.
// * `cronjob`: one sync of a CronJob and its Jobs, with what the controller creates, deletes,
//   reports and keeps in the status.
// * `schedule`: the next five times after `after`, or "invalid".
//
// `edge` marks borderline cases, such as those that rounding decides.
#pragma once

#include "base/json.h"
#include "conformance/case_result.h"

namespace maqueta::tests {

// A line with `hpa`, `cronjob` or `schedule`.
CaseResult runAutoscalingCase(const base::Json& line);

} // namespace maqueta::tests
