#include "api/validation/workloads/pod_checks.h"

#include <algorithm>

namespace maqueta::api::validation {
namespace {

void checkHandlerPort(const Field& port) {
    if (port.json().is_string())
        port.follows(portNameErrors);
    else if (port.number() < 1 || port.number() > 65535)
        port.invalidNumber(rangeError(1, 65535));
}

void checkHttpGet(const Field& get) {
    get["path"].need();
    checkHandlerPort(get["port"]);
    get["scheme"].oneOf({"HTTP", "HTTPS"});
    for (const Field& header : get["httpHeaders"].items()) {
        const std::string& name = header["name"].text();
        const auto fits = [](char c) { return isAlphanumeric(c) || c == '-'; };
        if (name.empty() || !std::all_of(name.begin(), name.end(), fits))
            get["httpHeaders"].invalidAs(
                goQuoted(name),
                "a valid HTTP header must consist of alphanumeric characters or '-' "
                "(e.g. 'X-Header-Name', regex used for validation is '[-A-Za-z0-9]+')");
    }
}

void checkSleep(const Field& sleep, std::int64_t grace) {
    if (const Field seconds = sleep["seconds"].under(sleep);
        seconds.number() <= 0 || seconds.number() > grace)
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
            checkHandlerPort(action["port"]);
    }
    if (!found) handler.required("must specify a handler type");
}

void checkProbe(const Field& probe, bool readiness) {
    if (!probe) return;
    checkHandler(probe, "grpc", 0);
    checkNotNegative(probe, {"initialDelaySeconds", "timeoutSeconds", "periodSeconds",
                             "successThreshold", "failureThreshold"});
    const Field grace = probe["terminationGracePeriodSeconds"],
                successes = probe["successThreshold"];
    if (grace && grace.number() <= 0) grace.invalid("must be greater than 0");
    if (readiness && grace) grace.invalid("must not be set for readinessProbes");
    if (!readiness && successes.number() != 1) successes.invalidNumber("must be 1");
}

} // namespace

void checkProbesAndHooks(const Field& container, std::int64_t graceSeconds) {
    if (const Field hooks = container["lifecycle"])
        for (const char* name : {"postStart", "preStop"})
            if (hooks[name]) checkHandler(hooks[name], "sleep", graceSeconds);
    checkProbe(container["livenessProbe"], false);
    checkProbe(container["readinessProbe"], true);
    checkProbe(container["startupProbe"], false);
}

} // namespace maqueta::api::validation
