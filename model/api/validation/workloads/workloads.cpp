#include "api/validation/workloads/workloads.h"
#include "api/codec/parts.h"
#include "api/validation/workloads/kind_rules.h"

namespace maqueta::api::validation {
namespace {

Field contentOf(Checks& checks, const Object& object) {
    return {checks, codec::valueOf(object.rest)};
}

void checkWorkloadSpec(const Kept& object, const Field& old, const Field& content) {
    const Field spec = content["spec"];
    switch (object.kind) {
    case Kind::PodTemplate: return checkPodTemplate(content["template"]);
    case Kind::ReplicationController: return checkReplicationSpec(spec);
    case Kind::StatefulSet: return checkStatefulSetSpec(spec);
    case Kind::DaemonSet: return checkDaemonSetSpec(spec);
    case Kind::ControllerRevision: return checkControllerRevision(content);
    case Kind::Job: return checkJob(object.meta, old["spec"], spec);
    case Kind::CronJob: return checkCronJobSpec(old["spec"], spec);
    default: return;
    }
}

} // namespace

bool isWorkload(Kind kind) {
    return kind == Kind::PodTemplate || kind == Kind::ReplicationController ||
           kind == Kind::StatefulSet || kind == Kind::DaemonSet ||
           kind == Kind::ControllerRevision || kind == Kind::Job || kind == Kind::CronJob;
}

void checkWorkload(Checks& checks, const Kept& object) {
    checkWorkloadSpec(object, {checks, codec::valueOf({})}, contentOf(checks, object));
    // The name of each of its Jobs is 11 characters longer.
    if (object.kind == Kind::CronJob && object.meta.name.size() > 52)
        checks.invalidText("metadata.name", object.meta.name, "must be no more than 52 characters");
}

void checkWorkloadUpdate(Checks& checks, const Kept&, const Kept& now, const Json* treeBefore,
                         const Json* tree) {
    if (!tree || !treeBefore) return;
    const Field old(checks, *treeBefore), content = contentOf(checks, now), spec = content["spec"];
    // Some strategies check an update as a new object first, so the causes name each error twice.
    const bool twice = now.kind == Kind::DaemonSet || now.kind == Kind::ReplicationController;
    if (checks.any() && (twice || now.kind == Kind::Job)) checkMeta(checks, now.kind, now.meta);
    checkWorkloadSpec(now, old, content);
    if (checks.any() && twice) checkWorkloadSpec(now, old, content);
    switch (now.kind) {
    case Kind::StatefulSet: return checkStatefulSetChange(old["spec"], spec);
    case Kind::DaemonSet: return checkSelectorStays(old["spec"]["selector"], spec["selector"]);
    case Kind::ControllerRevision:
        return content["data"].keeps(old["data"], "runtime.RawExtension");
    case Kind::Job: return checkJobChange(old, spec);
    default: return;
    }
}

void checkWorkloadStatus(Checks& checks, const Object& before, const Object& now,
                         const Json* treeBefore, const Json* tree) {
    if (now.kind == Kind::Pod) {
        if (tree && treeBefore) checkPodStatus({checks, *treeBefore}, {checks, *tree});
    } else if (now.kind == Kind::Job) {
        const Field job = contentOf(checks, now);
        checkJobStatus(contentOf(checks, before)["status"], job["status"], job["spec"]);
    } else {
        checkAppsStatus(checks, before, now);
    }
}

bool checkUsableSelector(const Field& selector) {
    const std::size_t errors = selector.checks().count();
    checkSelector(selector);
    return selector.checks().count() == errors;
}

void checkSelectsTemplate(const Field& spec) {
    const Field meta = spec["template"]["metadata"];
    const StringMap labels = codec::stringMapAt(meta.json(), "labels");
    if (!spec["selector"] || !codec::selectorAt(spec.json(), "selector").matches(labels))
        meta["labels"].invalidAs(goMap(labels), "`selector` does not match template `labels`");
}

std::string shownSelector(const Field& selector) {
    return selector ? goSelector(selector.json()) : shownNull;
}

void checkSelectorStays(const Field& old, const Field& selector) {
    if (old.json() != selector.json())
        selector.checks().immutable(selector.path(), shownSelector(selector));
}

} // namespace maqueta::api::validation
