#include "api/validation/validation.h"

#include "api/codec/parts.h"
#include "api/validation/objects/objects.h"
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

Field rootOf(Checks& checks, const Json* tree) {
    return {checks, tree ? *tree : codec::valueOf({})};
}

FieldErrors errorsOfUpdate(const Object& before, const Object& now, const Json* treeBefore,
                           const Json* tree, Subresource sub, Version version) {
    Checks checks(version);
    if (tree) checkCommonMeta(checks, before.meta, now.meta);
    if (tree && hasObjectRules(now.kind)) {
        checkObjectUpdate(checks,
                          {before, now, *treeBefore, judgedTree(now, *tree, treeBefore, sub), sub});
        return checks.take();
    }
    checkOwnMetaUpdate(checks, now.kind, before.meta, now.meta);
    if (isWorkload(now.kind))
        checkWorkloadUpdate(before, now, rootOf(checks, treeBefore), rootOf(checks, tree), sub);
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

FieldErrors validateCreate(const Object& object, const Json* tree, std::string_view apiVersion,
                           Version version) {
    Checks checks(version);
    if (tree && hasObjectRules(object.kind)) {
        checkNewObject(checks, object, judgedTree(object, *tree), apiVersion);
    } else {
        checkMeta(checks, object.kind, object.meta);
        if (isWorkload(object.kind)) checkWorkload(object, rootOf(checks, tree));
    }
    return inWordsOf(apiVersion, checks.take());
}

FieldErrors validateUpdate(const Object& before, const Object& now, const Json* treeBefore,
                           const Json* tree, Subresource sub, std::string_view apiVersion,
                           Version version) {
    FieldErrors errors = errorsOfUpdate(before, now, treeBefore, tree, sub, version);
    if (tree && now.kind == Kind::Event && apiVersion == strictEventVersion) {
        Checks checks;
        checks.add(std::move(errors));
        checkStrictEventUpdate(checks, {before, now, *treeBefore, *tree});
        errors = checks.take();
    }
    if (errors.empty()) return errors;
    // A document may hold an object that was stored under looser rules. What was wrong with it then
    // does not keep it from being changed.
    const Subresource plain = sub == Subresource::Resize ? Subresource::None : sub;
    for (const FieldError& old :
         errorsOfUpdate(before, before, treeBefore, treeBefore, plain, version))
        std::erase_if(errors, [&](const FieldError& error) { return error.text() == old.text(); });
    return inWordsOf(apiVersion, std::move(errors));
}

std::vector<std::string> warningsOf(const Object& object, const Object* before, const Json& tree,
                                    Version version) {
    Checks unused(version);
    const Field root(unused, tree);
    return hasObjectRules(object.kind) ? objectWarnings(object.kind, root, before == nullptr)
                                       : workloadWarnings(object, before, root);
}

} // namespace maqueta::api
