#include "api/custom/writes.h"

#include "api/custom/definitions.h"
#include "api/custom/fitting.h"
#include "api/custom/scale.h"
#include "api/custom/values.h"
#include "api/custom/versions.h"
#include "api/discovery.h"
#include "api/registry/limits.h"
#include "api/registry/refusals.h"
#include "api/registry/strategy.h"
#include "api/validation/checks.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::api::custom {
namespace {

using registering::partOf;
using validation::Checks;

void warnOfFinalizers(const RequestContext& context, const Object& now, const Object* before) {
    for (const Text& name : *now.meta.finalizers) {
        const bool usual =
            name == "orphan" || name == "foregroundDeletion" || base::contains(name.view(), '/');
        if (context.warnings && !usual && !(before && before->meta.hasFinalizer(name)))
            context.warnings->push_back("metadata.finalizers: " + goQuoted(name) +
                                        ": prefer a domain-qualified finalizer name to avoid "
                                        "accidental conflicts with other finalizer writers");
    }
}

void prepareObject(const Json& version, Object& now, const Object* before, Subresource sub) {
    const bool apart = hasSubresource(version, Subresource::Status);
    if (before && sub == Subresource::Status)
        now.meta = before->meta;
    else if (apart)
        registering::setPart(now.rest, "status", before ? partOf(before->rest, "status") : Json());
    else if (before && partOf(before->rest, "status") != partOf(now.rest, "status"))
        now.meta.generation = before->meta.generation + 1;
}

// A real server runs the rules in CEL only on an object that has the right shape, and says so.
void noteUncheckedRules(FieldErrors& errors, const Json& schema) {
    using Type = FieldError::Type;
    const bool misshapen = std::any_of(errors.begin(), errors.end(), [](const FieldError& error) {
        return error.type == Type::NotSupported || error.type == Type::Required ||
               error.type == Type::TooLong || error.type == Type::TooMany ||
               error.type == Type::TypeInvalid;
    });
    if (misshapen && usesKeyword(schema, celRules))
        errors.push_back({Type::Invalid, "<nil>", BadValue::nilPointer(),
                          "some validation rules were not checked because the object was invalid; "
                          "correct the existing errors to complete validation"});
}

void checkMetaAs(Checks& checks, Kind kind, const Object& now, const Object* before) {
    if (!before) return validation::checkMeta(checks, kind, now.meta);
    validation::checkCommonMeta(checks, before->meta, now.meta);
    validation::checkMetaUpdate(checks, before->meta, now.meta);
}

FieldErrors checkCustomObject(const RequestContext& context, const Object& now,
                              const Object* before, Subresource sub) {
    const Json &version = *context.customVersion, &schema = schemaIn(version);
    Checks checks;
    if (const Text kind = textAt(*context.customSpec, "names", "kind"); kind != kindNameOf(now)) {
        checks.invalidText("kind", kindNameOf(now), "must be " + kind);
        return checks.take();
    }
    // The metadata follows the plainest rules, which are those of these two kinds.
    checkMetaAs(checks, now.meta.ns.empty() ? Kind::RuntimeClass : Kind::Lease, now, before);
    const Json tree = encode(now, 0), old = before ? encode(*before, 0) : Json();
    const bool ofStatus = sub == Subresource::Status;
    if (!ofStatus)
        checks.add(checkValue(tree, schema, "", before ? &old : nullptr));
    else if (tree.contains("status"))
        checks.add(
            checkValue(tree["status"], propertyOf(schema, "status"), "status", &at(old, "status")));
    checks.add(checkScaleFields(tree, version, ofStatus));
    if (!ofStatus) checks.add(checkEmbedded(tree, schema, ""));
    if (checkListTypes(old, schema).empty()) checks.add(checkListTypes(tree, schema));
    FieldErrors errors = checks.take();
    noteUncheckedRules(errors, schema);
    if (errors.empty()) warnOfFinalizers(context, now, before);
    return errors;
}

} // namespace

void describeKind(RequestContext& context, const store::Table& table, std::string_view apiVersion,
                  std::string_view kind) {
    context.customSpec = findCustomSpec(table, apiVersion, kind);
    if (context.customSpec) context.customVersion = &versionIn(*context.customSpec, apiVersion);
}

std::optional<Failure> decode(const RequestContext& context, codec::Body& body,
                              std::vector<std::string>& unknown) {
    if (body.kind == Kind::CustomResourceDefinition)
        if (const base::Status read = readInnerSchemas(body.tree); !read)
            return registering::refuseUndecodable(body, read.error().message);
    if (!context.customVersion || !schemaIn(*context.customVersion).is_object() ||
        textAt(*context.customSpec, "names", "kind") != body.kindName)
        return std::nullopt;
    const Json& schema = schemaIn(*context.customVersion);
    // Files and scripts keep the fields that a definition does not declare, as they always did.
    if (!context.manager.empty() && !flagAt(*context.customSpec, "preserveUnknownFields"))
        for (std::string& path : prune(body.tree, schema, true)) unknown.push_back(std::move(path));
    if (!fillDefaults(body.tree, schema)) return tooLarge();
    if (const auto error = coerceEmbedded(body.tree, schema, "", unknown))
        return registering::refuseUndecodable(body, error->text());
    return std::nullopt;
}

void prepare(const RequestContext& context, Object& now, const Object* before, Subresource sub) {
    if (context.customVersion) prepareObject(*context.customVersion, now, before, sub);
    if (now.kind != Kind::CustomResourceDefinition || sub != Subresource::None) return;
    if (before && now.meta.generation == before->meta.generation &&
        now.meta.annotations == before->meta.annotations)
        return;
    std::vector<ObjectRef> all;
    if (context.source)
        context.source->forEach(now.kind, {},
                                [&](const Versioned& one) { all.push_back(one.object); });
    registering::setPart(now.rest, "status", settledStatus(now, all, context.now));
}

std::optional<FieldErrors> validate(const RequestContext& context, const Object& now,
                                    const Object* before, Subresource sub) {
    if (context.customVersion) return checkCustomObject(context, now, before, sub);
    if (now.kind != Kind::CustomResourceDefinition) return std::nullopt;
    Checks checks;
    checkMetaAs(checks, now.kind, now, before);
    checks.add(sub == Subresource::Status ? checkDefinitionStatus(now)
                                          : checkDefinition(now, before));
    return checks.take();
}

} // namespace maqueta::api::custom
