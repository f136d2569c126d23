#include "api/validation/validation.h"

#include "api/codec/parts.h"
#include "api/validation/kind_checks.h"
#include "api/validation/objects/objects.h"
#include "api/validation/rbac.h"
#include "api/validation/workloads/workloads.h"

#include <algorithm>

namespace maqueta::api {

using namespace validation;

namespace {

// Returns the object as it would be stored. A struct cannot hold every wrong value, so its content
// is taken from the body, and from `before` where the write does not reach.
Json judgedTree(const Object& object, const Json& body, const Json* before = nullptr,
                Subresource sub = Subresource::None) {
    Json tree = encode(object, 0);
    if (!hasStruct(object.kind)) return tree;
    const bool ofStatus = sub == Subresource::Status;
    Json written = ofStatus ? *before : body;
    written["metadata"] = std::move(tree["metadata"]);
    if (before) written["status"] = codec::at(ofStatus ? body : *before, "status");
    if (before && object.kind == Kind::Namespace && sub != Subresource::Finalize)
        written["spec"] = codec::at(*before, "spec");
    return written;
}

void checkOtherKind(Checks& checks, const Object& object, const Json* tree) {
    const Kind kind = object.kind;
    if (kind == Kind::Pod) check(checks, objectAs<Pod>(object), tree);
    if (kind == Kind::ReplicaSet) check(checks, objectAs<ReplicaSet>(object), tree);
    if (kind == Kind::Deployment) check(checks, objectAs<Deployment>(object), tree);
    if (!tree) return;
    if (isWorkload(kind)) checkWorkload(checks, objectAs<Kept>(object));
    if (kind == Kind::Role || kind == Kind::ClusterRole)
        checkRole({checks, *tree}, kind == Kind::Role);
    if (kind == Kind::RoleBinding || kind == Kind::ClusterRoleBinding)
        checkRoleBinding({checks, *tree}, kind == Kind::RoleBinding);
}

template <class T>
void checkUpdateOf(Checks& checks, const Object& before, const Object& now, const Json* treeBefore,
                   const Json* tree) {
    checkUpdate(checks, objectAs<T>(before), objectAs<T>(now), treeBefore, tree);
}

void checkOtherUpdate(Checks& checks, const Object& before, const Object& now,
                      const Json* treeBefore, const Json* tree) {
    const Kind kind = now.kind;
    if (kind == Kind::Pod) return checkUpdateOf<Pod>(checks, before, now, treeBefore, tree);
    if (kind == Kind::ReplicaSet)
        return checkUpdateOf<ReplicaSet>(checks, before, now, treeBefore, tree);
    if (kind == Kind::Deployment)
        return checkUpdateOf<Deployment>(checks, before, now, treeBefore, tree);
    if (isWorkload(kind))
        return checkWorkloadUpdate(checks, objectAs<Kept>(before), objectAs<Kept>(now), treeBefore,
                                   tree);
    checkOtherKind(checks, now, tree);
    if (tree && (kind == Kind::RoleBinding || kind == Kind::ClusterRoleBinding))
        checkRoleBindingUpdate({checks, *treeBefore}, {checks, *tree});
}

FieldErrors errorsOfUpdate(const Object& before, const Object& now, const Json* treeBefore,
                           const Json* tree, Subresource sub) {
    Checks checks;
    if (tree) checkCommonMeta(checks, before.meta, now.meta);
    if (tree && hasObjectRules(now.kind)) {
        checkObjectUpdate(checks,
                          {before, now, *treeBefore, judgedTree(now, *tree, treeBefore, sub), sub});
        return checks.take();
    }
    checkOwnMetaUpdate(checks, now.kind, before.meta, now.meta);
    if (sub == Subresource::Status)
        checkWorkloadStatus(checks, before, now, treeBefore, tree);
    else if (sub == Subresource::EphemeralContainers && tree)
        checkEphemeralUpdate(checks, objectAs<Pod>(now), *treeBefore, *tree);
    else
        checkOtherUpdate(checks, before, now, treeBefore, tree);
    return checks.take();
}

// The group events.k8s.io has another name for one field of an Event.
FieldErrors inWordsOf(std::string_view apiVersion, FieldErrors errors) {
    for (FieldError& error : errors)
        if (apiVersion == strictEventVersion && error.path == "reportingComponent")
            error.path = "reportingController";
    return errors;
}

} // namespace

FieldErrors validateCreate(const Object& object, const Json* tree, std::string_view apiVersion) {
    Checks checks;
    if (tree && hasObjectRules(object.kind)) {
        checkNewObject(checks, object, judgedTree(object, *tree), apiVersion);
    } else {
        checkMeta(checks, object.kind, object.meta);
        checkOtherKind(checks, object, tree);
    }
    return inWordsOf(apiVersion, checks.take());
}

FieldErrors validateUpdate(const Object& before, const Object& now, const Json* treeBefore,
                           const Json* tree, Subresource sub, std::string_view apiVersion) {
    FieldErrors errors = errorsOfUpdate(before, now, treeBefore, tree, sub);
    if (tree && now.kind == Kind::Event && apiVersion == strictEventVersion) {
        Checks checks;
        checks.add(std::move(errors));
        checkStrictEventUpdate(checks, {before, now, *treeBefore, *tree});
        errors = checks.take();
    }
    if (errors.empty()) return errors;
    // A document may hold an object that was stored under looser rules. What was wrong with it then
    // does not keep it from being changed.
    for (const FieldError& old : errorsOfUpdate(before, before, treeBefore, treeBefore, sub))
        std::erase_if(errors, [&](const FieldError& error) { return error.text() == old.text(); });
    return inWordsOf(apiVersion, std::move(errors));
}

std::vector<std::string> warningsOf(const Object& object, const Object* before, const Json& tree) {
    return hasObjectRules(object.kind) ? objectWarnings(object.kind, tree, before == nullptr)
                                       : workloadWarnings(object, before, tree);
}

} // namespace maqueta::api
