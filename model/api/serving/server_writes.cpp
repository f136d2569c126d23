// Writes: read the current state from the cache, compute the new one, store it if nobody was
// faster, else begin again from what stands there now (apiserver/pkg/storage/etcd3/store.go,
// GuaranteedUpdate).
#include "api/serving/server.h"

#include "api/admission/chain.h"
#include "api/admission/webhooks.h"
#include "api/authentication/namespace_objects.h"
#include "api/codec/codec.h"
#include "api/codec/parts.h"
#include "api/custom/versions.h"
#include "api/custom/writes.h"
#include "api/kinds/event.h"
#include "api/kinds/kept.h"
#include "api/later_remarks.h"
#include "api/managed_fields/managers.h"
#include "api/patching/patch.h"
#include "api/registry/body.h"
#include "api/registry/limits.h"
#include "api/registry/node_ports.h"
#include "api/serving/deletion.h"
#include "api/serving/failures.h"
#include "api/serving/timers.h"
#include "api/treatment.h"
#include "api/walk.h"
#include "base/recover.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::api {
namespace {

// Kubernetes reads the body of an update or of a binding before it looks for the object.
std::optional<Failure> refusedBody(const Request& request, const RequestContext& about) {
    if (!request.json) return std::nullopt;
    if (request.sub == Subresource::Binding) {
        const auto target = bindingTarget(about, request.json->value);
        if (const auto* failure = std::get_if<Failure>(&target)) return *failure;
    } else if (request.verb == Verb::Update && request.sub == Subresource::None &&
               request.kind != Kind::Other) {
        const auto body = registering::readRequestBody(about, request.kind, request.json->value);
        if (!body.ok()) return body.failure();
    }
    return std::nullopt;
}

constexpr std::uint32_t generatedNameAttempts = 8; // registry/generic/registry/store.go
// Each write that takes a node port writes this key, too, as Kubernetes writes its bitmap of ports.
// So of two such writes at one moment the second is planned again, and sees the first.
constexpr std::string_view nodePortsKey = "ranges/servicenodeports";

// Admission looks things up in the server's watch cache.
class CacheSource final : public ObjectSource {
public:
    CacheSource(const store::Table& table, TakenAddresses& addresses)
        : table_(table), addresses_(addresses) {}
    TakenAddresses takenAddresses() const override {
        addresses_.follow(table_);
        return addresses_;
    }
    Versioned find(Kind kind, std::string_view ns, std::string_view name) const override {
        const store::KeyValue* found = table_.find(keyOf(kind, ns, name));
        if (!found) return {};
        return versionedOf(*found);
    }

    void forEach(Kind kind, std::string_view ns,
                 const std::function<void(const Versioned&)>& f) const override {
        api::forEach(table_, kind, ns, f);
    }

private:
    const store::Table& table_;
    TakenAddresses& addresses_;
};

// The strategies of these kinds say AllowCreateOnUpdate.
bool isMadeByUpdate(Kind kind) {
    constexpr Kind kinds[] = {Kind::ClusterRole,  Kind::ClusterRoleBinding,
                              Kind::Endpoints,    Kind::Event,
                              Kind::Lease,        Kind::LimitRange,
                              Kind::Role,         Kind::RoleBinding,
                              Kind::RuntimeClass, Kind::Service};
    return base::isAmong(kind, kinds);
}

// Server-side apply makes an object that is not there, and for some kinds a person's update does.
bool makesNew(const Operation& op) {
    const Request& request = *op.request;
    const bool updates =
        request.verb == Verb::Update && request.json && isMadeByUpdate(request.kind);
    return isCreate(request) ||
           ((isApply(request) || updates) && request.sub == Subresource::None && !op.before);
}

// `kubectl apply` of a new namespace with its own account `default` races the controller: it finds
// none, and creates one. Real clusters leave the winner to chance. Here the manifest always wins.
bool bringsItsOwn(const Operation& op) {
    const Request& request = *op.request;
    return isCreate(request) && request.json &&
           authentication::isInEveryNamespace(request.kind, op.before->meta.name) &&
           authentication::isUntouched(*op.before.object) &&
           !lastAppliedOf(request.json->value).is_null();
}

bool takesNodePort(const Operation& op) {
    if (op.removing || op.after->kind != Kind::Service) return false;
    const std::set<std::int64_t> now = nodePortsOf(*op.after);
    const auto had = op.before ? nodePortsOf(*op.before.object) : std::set<std::int64_t>();
    return !std::includes(had.begin(), had.end(), now.begin(), now.end());
}

// Parts of the cluster name no manager; real ones are known by their programs.
std::string managerOf(const Request& request) {
    if (!request.fieldManager.empty()) return request.fieldManager.str();
    const std::string_view part = request.userAgent.view();
    const bool ownProgram = part == "kubelet" || part == "kube-scheduler";
    return ownProgram ? std::string(part) : "kube-controller-manager";
}

// The registry notes the managers of whole JSON bodies that name one. This notes the other writes,
// on objects where somebody wants to know.
ObjectRef withManagers(const Operation& op, const ObjectRef& now, const RequestContext& about) {
    const Request& request = *op.request;
    const bool named = !request.fieldManager.empty();
    const bool tracked = op.before && ownership::isTracked(*op.before.object);
    const bool noted = isApply(request) || request.sub == Subresource::Binding ||
                       (named && request.json && request.sub != Subresource::Scale);
    // A Scale can change the managers while it changes nothing else.
    const bool idle = now == op.before.object && !(tracked && request.sub == Subresource::Scale);
    if (noted || idle || (!named && !tracked)) return now;
    const ownership::Writer writer{managerOf(request),  now->kind,   apiVersionOf(*now),
                                   about.customVersion, request.sub, about.now};
    const base::Ref<Object> next = now->copy();
    ownership::setManagers(
        *next, ownership::managersAfter(op.before.object.get(), encode(*now, 0), writer));
    return next->digest() == now->digest() ? now : ObjectRef(next);
}

} // namespace

void ApiServer::write(Operation op, ServerOutbox& out) {
    const Request& request = *op.request;
    // An apply is checked when it is known to make a new object: see planBody().
    if (auto failure =
            isApply(request) ? std::nullopt : admission::checkRequest(request, picture_.table)) {
        if (failure->code != 404) return finish(op, refusal(*failure), out);
        // The namespace may have been created a moment ago through another server.
        op.stage = Operation::Stage::CheckNamespace;
        const store::RequestRef ask = rangeRequest(keyOf(Kind::Namespace, {}, request.ns));
        return send(std::move(op), ask, out);
    }
    if (isCreate(request)) return advance(std::move(op), true, out);
    if (request.verb == Verb::DeleteCollection) return startCollection(std::move(op), out);
    op.key = storageKey(request, request.name);
    op.before = cached(op.key);
    // The key that stands in the picture already serves every later version, too.
    if (op.before) op.key = picture_.table.keyOf(op.key);
    // What is asked of a budget must not be the eviction of a pod that has gone meanwhile.
    if (request.sub == Subresource::Eviction) return fetch(std::move(op), out);
    advance(std::move(op), false, out);
}

void ApiServer::takeNamespace(Operation op, const store::Response& response, ServerOutbox& out) {
    if (!response.current) return finish(op, refusal(namespaceNotFound(op.request->ns)), out);
    --mutating_;
    const CallMessage call{op.call, op.request};
    if (response.revision > picture_.revision)
        waitFor(response.revision, op.client, call, out);
    else
        onCall(op.client, call, out);
}

// Plans the write on op.before and carries the plan out. `verified`: op.before is what etcd has,
// not only what the cache has; nothing is refused or left out because of an old cache.
void ApiServer::advance(Operation op, bool verified, ServerOutbox& out) {
    WritePlan made;
    if (const auto thrown = base::recoverInCluster([&] { made = plan(op, out.now()); }))
        made = WritePlan::refuse(internalError(*thrown));
    if (!made.warnings.empty()) op.warnings.write() = std::move(made.warnings);
    if (!made.webhooks.empty() && !callWebhooks(op, made, out)) return;
    using Act = WritePlan::Act;
    if (made.act == Act::Spend && op.request->sub != Subresource::Eviction)
        return charge(std::move(op), std::move(made), out);
    if (made.act == Act::Spend) return spend(std::move(op), std::move(made), out);
    const std::int64_t before = op.before.resourceVersion;
    const bool idle = made.act == Act::Put && op.before && !made.removeNext &&
                      made.object->digest() == op.before->digest();
    if (made.act == Act::Refuse || made.act == Act::Nothing || idle) {
        if (!verified) return fetch(std::move(op), out);
        if (made.act == Act::Refuse) return conclude(op, refusal(made.failure), out);
        op.after = op.before.object;
        op.removing = false;
        return answerWrite(std::move(op), before, out);
    }
    op.after = made.object;
    op.removing = made.act == Act::Remove;
    op.removeNext = made.removeNext;
    if (isCreate(*op.request)) op.key = op.after->key();
    if (!op.request->dryRun) return commit(std::move(op), out);
    if (isCreate(*op.request) && cached(op.key))
        return conclude(op, refusal(alreadyExists(*op.request, op.after->meta.name)), out);
    op.removing = op.removing || op.removeNext;
    answerWrite(std::move(op), before, out);
}

// Returns false when the operation has been put aside, until its calls time out.
bool ApiServer::callWebhooks(Operation& op, WritePlan& made, ServerOutbox& out) {
    const admission::WebhookAnswers answers =
        admission::answersOf(made.webhooks, [&](const Text& node) { return out.reaches(node); });
    if (answers.wait == sim::Duration{} || std::exchange(op.waitedForWebhooks, true)) {
        if (answers.failure) made = WritePlan::refuse(*answers.failure);
        return true;
    }
    op.stage = Operation::Stage::CallWebhooks;
    op.retryAt = out.now() + answers.wait;
    if (answers.failure) op.webhookFailure.write() = *answers.failure;
    out.setTimer(op.retryAt, server::pauseTimer);
    paused_.write().push_back(std::move(op));
    return false;
}

void ApiServer::takeWebhooks(Operation op, ServerOutbox& out) {
    if (op.webhookFailure->code != 0) return conclude(op, refusal(*op.webhookFailure), out);
    if (isCreate(*op.request)) return advance(std::move(op), true, out);
    fetch(std::move(op), out);
}

void ApiServer::fetch(Operation op, ServerOutbox& out) {
    op.stage = Operation::Stage::Fetch;
    const store::RequestRef ask = rangeRequest(op.key);
    send(std::move(op), ask, out);
}

void ApiServer::commit(Operation op, ServerOutbox& out) {
    store::Op change;
    change.key = op.key;
    if (op.removing) {
        change.type = store::Op::Type::DeleteRange;
    } else {
        change.value = op.after;
        if (op.after->kind == Kind::Event) {
            if (!leaseForEvent(out)) {
                waitForLease_.write().push_back(std::move(op));
                return;
            }
            change.lease = eventLease_.id;
            ++eventLease_.objects;
        }
    }
    const base::Ref<store::Request> ask(new store::Request);
    auto& txn = ask->body.emplace<store::TxnRequest>();
    txn.compare.push_back({op.key, op.before.resourceVersion});
    txn.success.push_back(std::move(change));
    if (takesNodePort(op)) {
        txn.compare.push_back({nodePortsKey, cached(nodePortsKey).resourceVersion});
        txn.success.push_back({store::Op::Type::Put, nodePortsKey, {}, base::makeRef<Kept>(), 0});
    }
    txn.getOnFailure = op.key;
    op.stage = Operation::Stage::Commit;
    op.sent = {};
    send(std::move(op), ask, out);
}

void ApiServer::takeCommit(Operation op, const store::Response& response, ServerOutbox& out) {
    if (response.succeeded) return written(std::move(op), response.revision, out);
    // Somebody was faster. A generated name is drawn again, everything else planned again.
    const bool redraw = isCreate(*op.request) && bodyName(*op.request).empty() &&
                        ++op.attempts < generatedNameAttempts;
    op.before = {};
    if (response.current && !redraw) op.before = versionedOf(*response.current);
    advance(std::move(op), true, out);
}

void ApiServer::written(Operation op, std::int64_t revision, ServerOutbox& out) {
    out.record(ObjectWritten{op.before, Versioned{op.after, revision}, op.removing,
                             op.request->userAgent, op.client});
    const bool evicted = op.request->sub == Subresource::Eviction &&
                         op.phase == Operation::Phase::First && !op.removing && !op.removeNext;
    if (!op.removing && (op.removeNext || evicted)) {
        op.before = {op.after, revision};
        op.phase = op.removeNext ? Operation::Phase::Remove : Operation::Phase::Delete;
        return advance(std::move(op), true, out);
    }
    answerWrite(std::move(op), revision, out);
}

void ApiServer::answerWrite(Operation op, std::int64_t revision, ServerOutbox& out) {
    const Request& request = *op.request;
    const base::Ref<Response> response(new Response);
    response->code = request.verb == Verb::Create || makesNew(op) ? 201 : 200;
    response->gone = op.removing;
    response->object = {op.after, op.removing ? op.before.resourceVersion : revision};
    response->resourceVersion = revision;
    if (op.after) response->bytes += op.after->bytes();
    conclude(std::move(op), response, out);
}

// The end of an operation, or of one object of a collection.
void ApiServer::conclude(Operation op, base::Ref<Response> response, ServerOutbox& out) {
    constexpr int internal = 500; // A webhook could not be called.
    if (op.collected && response->code != internal) {
        if (response->ok()) op.collected->items.push_back(response->object);
        return nextOfCollection(std::move(op), out);
    }
    for (const std::string& warning : *op.warnings) response->warnings.emplace_back(warning);
    finish(op, std::move(response), out);
}

RequestContext ApiServer::context(const Operation& op, sim::Time now) {
    RequestContext context;
    context.now = now;
    context.rng = &rng_;
    context.admissionOptions = options_.admissionOptions;
    context.serviceRange = options_.serviceRange;
    context.version = options_.version;
    context.podSpecCache = &podSpecCache_;
    context.ns = op.request->ns;
    context.name = op.request->name;
    context.apiVersion = op.request->apiVersion;
    context.plural = op.request->plural;
    context.fieldValidation = op.request->fieldValidation;
    context.resourceVersion = op.request->resourceVersion;
    context.manager = op.request->fieldManager;
    context.dryRun = op.request->dryRun;
    context.force = op.request->force;
    context.user = op.request->user.get();
    context.objects = &picture_.table;
    return context;
}

WritePlan ApiServer::plan(const Operation& op, sim::Time now) {
    const Request& request = *op.request;
    const bool create = isCreate(request);
    if (makesNew(op) == static_cast<bool>(op.before) && !bringsItsOwn(op)) {
        if (auto failure = refusedBody(request, context(op, now)); failure && !create)
            return WritePlan::refuse(*failure);
        const Text& name = create ? op.before->meta.name : request.name;
        return WritePlan::refuse(create ? alreadyExists(request, name) : notFound(request, name));
    }
    switch (op.phase) {
    case Operation::Phase::Remove: return WritePlan::remove(op.before.object);
    case Operation::Phase::Delete:
        if (op.collected) return planRemoval(op, now);
        return planDeletion(*op.before.object, op.before.resourceVersion, request.remove, now);
    case Operation::Phase::First: break;
    }
    const bool removes = request.verb == Verb::Delete || request.sub == Subresource::Eviction;
    return removes ? planRemoval(op, now) : planChange(op, now);
}

WritePlan ApiServer::planRemoval(const Operation& op, sim::Time now) {
    const Request& request = *op.request;
    const Object& object = *op.before.object;
    WritePlan made = request.sub == Subresource::Eviction
                         ? planEviction(op, now)
                         : planDeletion(object, op.before.resourceVersion, request.remove, now);
    if (seenWebhooks_)
        made.webhooks =
            admission::webhooksOfWrite(ClusterView(picture_), request, object, nullptr, now);
    return made;
}

// Create, update, patch and binding: what the registry makes of the request's body.
WritePlan ApiServer::planChange(const Operation& op, sim::Time now) {
    const CacheSource source(picture_.table, addresses_);
    std::vector<std::string> warnings;
    RequestContext about = context(op, now);
    about.source = &source;
    about.warnings = &warnings;
    const Request& request = *op.request;
    if (request.kind == Kind::Other)
        custom::describeKind(about, picture_.table, request.apiVersion, request.kindName);
    // A custom object is changed in the version of the request, and stored in that of its kind.
    const base::Json* spec = about.customSpec;
    std::optional<Operation> asAsked;
    if (spec && op.before) {
        asAsked = op;
        asAsked->before.object =
            custom::converted(op.before.object, *spec, request.apiVersion.str());
    }
    WritePlan made = planBody(asAsked ? *asAsked : op, about);
    if (spec && made.object && made.object->kind == Kind::Other)
        made.object = custom::converted(made.object, *spec, custom::storageVersionOf(*spec));
    if (request.json && !request.apiVersion.empty() && made.act == WritePlan::Act::Refuse &&
        (made.failure.code == 400 || made.failure.code == 422)) {
        // The trials must leave no trace in the run.
        sim::Rng rng(1);
        about.rng = &rng;
        about.warnings = nullptr;
        about.podSpecCache = nullptr;
        base::Json sent = codec::valueOf(request.json);
        if (sent.is_object()) // A patch names no kind.
            sent.update(
                {{"apiVersion", request.apiVersion.view()}, {"kind", info(request.kind).name}});
        const auto later = laterVersionThatKeeps(sent, options_.version, [&](Version version) {
            about.version = version;
            return planBody(op, about).act != WritePlan::Act::Refuse;
        });
        if (later) warnings.push_back("[model] " + adviceToChoose(*later).text());
    }
    made.warnings = std::move(warnings);
    return made;
}

WritePlan ApiServer::planBody(const Operation& op, const RequestContext& about) const {
    const Request& request = *op.request;
    const auto stored = [&](const ObjectRef& accepted) {
        if (op.before && goesWithUpdate(*op.before.object, *accepted))
            return WritePlan::remove(accepted);
        const ObjectRef object = withManagers(op, accepted, about);
        const bool measured = request.json && request.sub != Subresource::Binding;
        if (auto failure = checkLimits(*object, measured)) return WritePlan::refuse(*failure);
        return admission::charge(op, object, picture_.table);
    };
    const auto planned = [&](const Outcome& outcome) {
        if (!outcome) return WritePlan::refuse(outcome.failure());
        WritePlan made = stored(outcome.object());
        if (seenWebhooks_)
            made.webhooks = admission::webhooksOfWrite(*about.source, request, *outcome.object(),
                                                       op.before.object.get(), about.now);
        return made;
    };
    if (request.verb == Verb::Create && request.sub == Subresource::Binding) {
        Text node = request.node;
        if (request.json) {
            auto target = bindingTarget(about, request.json->value);
            if (auto* failure = std::get_if<Failure>(&target)) return WritePlan::refuse(*failure);
            node = std::get<Text>(target);
        }
        return planned(
            prepareBinding(about, op.before, node,
                           codec::stringMapAt(codec::at(codec::valueOf(request.json), "metadata"),
                                              "annotations")));
    }
    if (request.body) {
        if (request.verb == Verb::Create) return planned(prepareCreate(about, request.body));
        return planned(prepareUpdate(about, op.before, request.body, request.sub));
    }
    if (!request.json) return WritePlan::refuse(badRequest("the request has no body"));
    const base::Json& json = request.json->value;
    const bool scale = request.sub == Subresource::Scale;
    if (isApply(request) && !scale) {
        if (!op.before)
            if (auto failure = admission::checkRequest(request, picture_.table))
                return WritePlan::refuse(*failure);
        return planned(prepareApply(about, request.kind, op.before, json, request.sub));
    }
    if (request.verb == Verb::Update && !op.before) {
        Request creation = request;
        creation.verb = Verb::Create;
        if (auto failure = admission::checkRequest(creation, picture_.table))
            return WritePlan::refuse(*failure);
        return planned(prepareCreateByUpdate(about, request.kind, json));
    }
    switch (request.verb) {
    case Verb::Create: return planned(prepareCreate(about, request.kind, json));
    case Verb::Patch:
        return planned(scale
                           ? prepareScalePatch(about, op.before, request.patchType, json)
                           : preparePatch(about, op.before, request.patchType, json, request.sub));
    default:
        return planned(scale ? prepareScale(about, op.before, json)
                             : prepareUpdate(about, op.before, json, request.sub));
    }
}

} // namespace maqueta::api
