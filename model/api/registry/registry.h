// What the body of a write becomes before it is stored: decoding, defaulting, admission,
// validation, and what the kind's strategy resets or carries over
// (apiserver/pkg/registry/rest/{create,update}.go, pkg/registry/*/strategy.go). Pure functions; the
// API server calls them, and stores the result if the object did not change meanwhile.
//
// People's bodies are JSON and checked to the last field. Bodies of the cluster's own parts are
// typed objects, made from templates that were checked when they came in: the typed part is
// checked, the spec behind it is trusted, and no JSON is made.
#pragma once

#include "api/admission/options.h"
#include "api/protocol.h"
#include "api/registry/object_source.h"
#include "api/serving/options.h"
#include "network/ip_range.h"
#include "sim/rng.h"

#include <span>
#include <string>
#include <variant>
#include <vector>

namespace maqueta::api {

struct RequestContext {
    sim::Time now;
    sim::Rng* rng = nullptr; // of the server: uids, suffixes of generated names
    admission::Options admissionOptions = {};
    // The server owns this cache. It may be null.
    admission::PodSpecCache* podSpecCache = nullptr;
    const ObjectSource* source = nullptr; // for admission; nullptr = what is referred to exists
    Text ns;                              // of the URL
    Text name;                            // of the URL; empty on create
    Text apiVersion;                      // of the URL; empty when the request has no URL
    // What the definition of a custom resource says about this version: its fields, and whether its
    // status is written apart. null = it is taken as it comes.
    const base::Json* customVersion = nullptr;
    const base::Json* customSpec = nullptr; // The definition's spec comes with the version.
    Text plural; // of a custom resource, where it is not the one that guessPlural() finds
    // The version that a typed body or a patch was made from (Request::resourceVersion); 0 = any. A
    // JSON body says it itself.
    std::int64_t resourceVersion = 0;
    FieldValidation fieldValidation = FieldValidation::Warn;
    Text manager;       // It comes to own the fields that a JSON body changes.
    bool force = false; // A server-side apply takes fields that others own.
    bool dryRun = false;
    bool applied = false; // The body was made by a server-side apply, and has its managers.
    std::vector<std::string>* warnings = nullptr; // receives `unknown field "spec.bogus"`
    // Whoever may not do everything is named here, and `objects` has the roles that judge them.
    const authorization::UserInfo* user = nullptr;
    const store::Table* objects = nullptr;
    network::IpRange serviceRange = usualServiceRange;
    Version version = oldestVersion;                        // of Kubernetes
    std::span<const std::string_view> disabledPlugins = {}; // --disable-admission-plugins
    ObjectRef* mutated = nullptr; // receives a new object as the mutating plugins leave it
};

// The object to be stored, or the refusal.
class [[nodiscard]] Outcome {
public:
    Outcome(ObjectRef object) : object_(std::move(object)) {}
    Outcome(Failure failure) : failure_(std::move(failure)) {}

    bool ok() const { return static_cast<bool>(object_); }
    explicit operator bool() const { return ok(); }
    const ObjectRef& object() const { return object_; }
    const Failure& failure() const { return failure_; }

private:
    ObjectRef object_;
    Failure failure_;
};

// A custom resource (Kind::Other) brings its apiVersion and kind in the body.
Outcome prepareCreate(const RequestContext& context, Kind kind, const base::Json& body);
Outcome prepareCreate(const RequestContext& context, const ObjectRef& body);
// An update of an object that is not there makes it, whatever version its body names.
Outcome prepareCreateByUpdate(const RequestContext& context, Kind kind, const base::Json& body);

// An object that some server keeps already, read from what it printed: types are checked, fields
// that were left out get their defaults, and nothing is admitted, reset or validated.
base::Result<ObjectRef> readKept(const base::Json& json);
// The same for an object that is not kept yet: validation, too, may refuse it.
Outcome readNew(Kind kind, const base::Json& json, Version version = oldestVersion);

// `sub` is one that takes the whole object. The result is `current.object` itself when nothing
// changes, so that nothing needs to be written.
Outcome prepareUpdate(const RequestContext& context, const Versioned& current,
                      const base::Json& body, Subresource sub);
Outcome prepareUpdate(const RequestContext& context, const Versioned& current,
                      const ObjectRef& body, Subresource sub);
Outcome preparePatch(const RequestContext& context, const Versioned& current, PatchType type,
                     const base::Json& patch, Subresource sub);

// Server-side apply; without a `current` object a new one is made.
Outcome prepareApply(const RequestContext& context, Kind kind, const Versioned& current,
                     const base::Json& wanted, Subresource sub);

// pods/binding: writes spec.nodeName, the condition PodScheduled and the Binding's annotations.
Outcome prepareBinding(const RequestContext& context, const Versioned& pod, std::string_view node,
                       const StringMap& annotations = {});
// The node that a Binding names, or the refusal.
std::variant<Text, Failure> bindingTarget(const RequestContext& context, const base::Json& body);

// The Scale of a ReplicaSet or Deployment (autoscaling/v1); of other kinds that have spec.replicas
// too, and of a custom object whose version has one. Empty when the kind has none.
base::Json scaleOf(const Versioned& object, const base::Json* customVersion = nullptr);
// A PUT or PATCH of it.
Outcome prepareScale(const RequestContext& context, const Versioned& current,
                     const base::Json& body);
Outcome prepareScalePatch(const RequestContext& context, const Versioned& current, PatchType type,
                          const base::Json& patch);

// "web-" -> "web-x7k2p": five characters that spell no words
// (apiserver/pkg/storage/names/generate.go, apimachinery/pkg/util/rand/rand.go).
std::string generateName(std::string_view base, sim::Rng& rng);
// A random UUID (RFC 9562, version 4).
std::string newUid(sim::Rng& rng);

} // namespace maqueta::api
