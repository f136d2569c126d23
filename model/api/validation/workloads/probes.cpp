#include "api/validation/workloads/pod_checks.h"

#include <algorithm>

namespace maqueta::api::validation {
namespace {

void checkHttpGet(const Field& get) {
    get.check("HTTPGetAction");
    for (const Field& header : get["httpHeaders"].items()) {
        const std::string& name = header["name"].text();
        if (name.empty() || !isMadeOf(name, "-"))
            get["httpHeaders"].invalidAs(
                goQuoted(name),
                "a valid HTTP header must consist of alphanumeric characters or '-' "
                "(e.g. 'X-Header-Name', regex used for validation is '[-A-Za-z0-9]+')");
    }
}

void checkSleep(const Field& sleep, std::int64_t grace) {
    const Field seconds = sleep["seconds"].under(sleep);
    const bool allowsZero = sleep.enables(Feature::PodLifecycleSleepActionAllowZero);
    if (seconds.number() >= (allowsZero ? 0 : 1) && seconds.number() <= grace) return;
    if (allowsZero)
        seconds.invalidNumber("must be non-negative and less than terminationGracePeriodSeconds (" +
                              std::to_string(grace) + ")");
    else
        seconds.invalidNumber(
            "must be greater than 0 and less than terminationGracePeriodSeconds (" +
            std::to_string(grace) +
            "). Enable AllowPodLifecycleSleepActionZeroValue feature gate for zero sleep.");
}

// `extra` is the action that only this sort of handler has: "grpc" or "sleep".
void checkHandler(const Field& handler, const char* extra, std::int64_t grace) {
    bool found = false;
    for (const char* name : {"exec", "httpGet", "tcpSocket", extra}) {
        const Field action = handler[name];
        if (!action) continue;
        const std::string_view type = name;
        if (std::exchange(found, true))
            action.forbidden("may not specify more than 1 handler type");
        else if (type == "exec")
            action["command"].need();
        else if (type == "httpGet")
            checkHttpGet(action);
        else if (type == "sleep")
            checkSleep(action, grace);
        else
            objects::checkPort(action["port"]);
    }
    if (!found) handler.required("must specify a handler type");
}

} // namespace

void checkProbeHandler(const Field& probe) {
    checkHandler(probe, "grpc", 0);
}

void checkReadinessGrace(const Field& seconds) {
    seconds.invalid("must not be set for readinessProbes");
}

void checkProbesAndHooks(const Field& container, std::int64_t graceSeconds) {
    if (const Field hooks = container["lifecycle"])
        for (const char* name : {"postStart", "preStop"})
            if (hooks[name]) checkHandler(hooks[name], "sleep", graceSeconds);
    container.check("Container", "probes");
}

} // namespace maqueta::api::validation
