// What an API server does besides answering: it deletes collections one by one, lets events expire,
// compacts the store, and sees to the objects that every cluster has.
#include "api/serving/server.h"

#include "api/authentication/namespace_objects.h"
#include "api/authorization/bootstrap_policy.h"
#include "api/kinds/kept.h"
#include "api/kinds/lease.h"
#include "api/kinds/volumes.h"
#include "api/names.h"
#include "api/serving/failures.h"
#include "api/serving/fields.h"
#include "api/serving/presence.h"
#include "api/serving/timers.h"
#include "api/system_objects.h"
#include "api/walk.h"
#include "base/bytes/base64.h"
#include "base/hash.h"
#include "base/strings.h"

#include <algorithm>
#include <array>
#include <utility>

namespace maqueta::api {
namespace {

// apiserver/pkg/storage/etcd3/compact.go
constexpr std::string_view compactKey = "compact_rev_key";
// apiserver/pkg/storage/etcd3/lease_manager.go: a lease is used again for a minute, and lives that
// much longer.
constexpr sim::Duration leaseReuse = sim::seconds(60);
constexpr int leaseObjects = 1000;
// Between two rounds of system objects. A new cluster needs three rounds.
constexpr sim::Duration quickPause = sim::milliseconds(300), slowPause = sim::seconds(10);
constexpr int quickRounds = 10;

// pkg/controlplane/controller/systemnamespaces; "default" among them.
RequestRef creation(Kind kind, base::Json body) {
    body["apiVersion"] = info(kind).apiVersion();
    body["kind"] = info(kind).name;
    const base::Ref<Request> request(new Request);
    request->verb = Verb::Create;
    request->kind = kind;
    if (info(kind).namespaced) request->ns = body["metadata"]["namespace"].get<std::string>();
    request->json = base::shareJson(std::move(body));
    request->userAgent = "kube-apiserver";
    return request;
}

void fillPlaceholders(base::Json& data, std::string_view endpoint) {
    const std::string authority = base::encodeBase64(authentication::rootCertificate());
    for (base::Json& text : data)
        text = base::replaced(base::replaced(text.get<std::string>(), "{endpoint}", endpoint),
                              "{authority}", authority);
}

// Unlike the other add-ons, it returns when somebody deletes it.
base::Json serviceOfApiServers(Version version) {
    const auto all = addOns(version);
    return *std::ranges::find_if(all, [](const base::Json& object) {
        return object["kind"] == "Service" && object["metadata"]["name"] == "kubernetes";
    });
}

} // namespace

void ApiServer::startCollection(Operation op, ServerOutbox& out) {
    const Request& request = *op.request;
    if (auto why = unsupportedField(request.kind, request.list.fieldSelector))
        return finish(op, refusal(badRequest(*why)), out);
    op.collected = base::Ref<Response>(new Response);
    op.collected->filtered = true;
    op.collected->resourceVersion = picture_.revision;
    Response found;
    collect(request, picture_, found);
    if (request.dryRun) {
        op.collected->items = std::move(found.items);
        return finish(op, op.collected, out);
    }
    for (const Versioned& item : found.items) op.collection.write().push_back(item->key());
    nextOfCollection(std::move(op), out);
}

void ApiServer::nextOfCollection(Operation op, ServerOutbox& out) {
    if (op.next == op.collection->size()) return finish(op, op.collected, out);
    op.key = (*op.collection)[op.next++];
    op.phase = Operation::Phase::Delete;
    op.removing = false;
    op.removeNext = false;
    op.before = cached(op.key);
    advance(std::move(op), false, out);
}

// Whether there is a lease that an event of this moment can use; else one is asked for.
bool ApiServer::leaseForEvent(ServerOutbox& out) {
    const bool usable = eventLease_.id != 0 && out.now() < eventLease_.reuseUntil &&
                        eventLease_.objects < leaseObjects;
    if (usable) return true;
    if (grantUnderWay_) return false;
    grantUnderWay_ = true;
    const base::Ref<store::Request> ask(new store::Request);
    const sim::Duration longer = std::min(leaseReuse, options_.eventTtl / 20);
    eventLease_ = {};
    eventLease_.id = static_cast<store::LeaseId>(rng_.next() >> 1);
    eventLease_.reuseUntil = out.now() + longer;
    ask->body = store::LeaseGrantRequest{eventLease_.id, options_.eventTtl + longer};
    sendOwn(Operation::Stage::GrantLease, ask, options_.requestTimeout, out);
    return false;
}

void ApiServer::takeLease(bool granted, ServerOutbox& out) {
    grantUnderWay_ = false;
    if (!granted) eventLease_ = {};
    std::vector<Operation> waiting;
    std::swap(waiting, waitForLease_.write());
    for (Operation& op : waiting) {
        if (granted)
            commit(std::move(op), out);
        else
            finish(op, refusal(storeFailure(store::ErrorCode::Timeout)), out);
    }
}

// Every server tries; the one that finds the key as it left it compacts up to the revision that it
// saw one interval ago.
void ApiServer::compact(ServerOutbox& out) {
    if (!ready()) return;
    const base::Ref<Kept> record(new Kept(Kind::Other));
    record->rest = base::shareJson({{"revision", compactTo_}});
    const base::Ref<store::Request> ask(new store::Request);
    auto& txn = ask->body.emplace<store::TxnRequest>();
    txn.compare.push_back({compactKey, compactKeyRevision_});
    txn.success.push_back({store::Op::Type::Put, compactKey, {}, record, 0});
    txn.getOnFailure = compactKey;
    sendOwn(Operation::Stage::CompactKey, ask, options_.requestTimeout, out);
}

void ApiServer::takeCompactKey(const store::Response& response, ServerOutbox& out) {
    const std::int64_t revision = compactTo_;
    compactTo_ = response.revision;
    if (!response.succeeded) {
        compactKeyRevision_ = response.current ? response.current->modRevision : 0;
        return;
    }
    compactKeyRevision_ = response.revision;
    if (revision == 0) return;
    const base::Ref<store::Request> ask(new store::Request);
    ask->body = store::CompactRequest{revision};
    sendOwn(Operation::Stage::Compact, ask, options_.requestTimeout, out);
}

// Kubernetes writes the usual roles one by one. Here one transaction holds all, so that they cost a
// start no time. When another server was faster, the next round finds nothing left to do.
void ApiServer::ensureRoles(bool withKubeadm, ServerOutbox& out) {
    if (std::exchange(rolesEnsured_, true)) return;
    const base::Ref<store::Request> ask(new store::Request);
    auto& txn = ask->body.emplace<store::TxnRequest>();
    for (const ObjectRef& object :
         authorization::reconcileBootstrapPolicy(picture_.table, out.now(), withKubeadm)) {
        const Text key = object->key();
        txn.compare.push_back({key, cached(key).resourceVersion});
        txn.success.push_back({store::Op::Type::Put, key, {}, object, 0});
    }
    if (txn.success.empty()) return;
    sendOwn(Operation::Stage::EnsureRoles, ask, options_.requestTimeout, out);
}

// What fails is tried again with the next check of etcd's health.
void ApiServer::ensurePresence(ServerOutbox& out) {
    const sim::Time now = out.now();
    store::TxnRequest txn;
    const auto put = [&](const base::Ref<Object>& object, const Versioned& before) {
        const Text key = object->key();
        sim::Rng own(base::hashBytes(key, static_cast<std::uint64_t>(now.ns)));
        object->meta.uid = before ? before->meta.uid : newUid(own);
        object->meta.creationTime = before ? before->meta.creationTime : now;
        txn.compare.push_back({key, before.resourceVersion});
        txn.success.push_back({store::Op::Type::Put, key, {}, object, 0});
    };
    const auto holder = [](const ObjectRef& lease) {
        return objectAs<Lease>(*lease).holderIdentity;
    };
    const auto isOlder = [&](const Versioned& lease, sim::Duration age) {
        const sim::MaybeTime renewed = objectAs<Lease>(*lease.object).renewTime;
        return !renewed || *renewed <= now - age;
    };
    const std::vector<Text> servers = out.renewEndpointLease();
    if (!identity_) identity_ = identityLease(hostname_, now);
    const Versioned held = cached(identity_->key());
    if (!held || holder(held.object) != holder(identity_) || isOlder(held, identityRenewal)) {
        const auto lease = base::makeRef<Lease>(objectAs<Lease>(*identity_));
        lease->renewTime = now;
        put(lease, held);
        forEach(picture_.table, Kind::Lease, names::systemNamespace, [&](const Versioned& other) {
            if (other->meta.name != lease->meta.name &&
                other->meta.labels.contains(identityLabel) && isOlder(other, identityDuration))
                txn.success.push_back({store::Op::Type::DeleteRange, other->key(), {}, {}, 0});
        });
    } else if (!servers.empty()) {
        const Versioned listed = cached(keyOf(Kind::Endpoints, "default", "kubernetes"));
        const Versioned slice = cached(keyOf(Kind::EndpointSlice, "default", "kubernetes"));
        if (!listed || !slice || addressesIn(*listed.object) != servers) {
            const base::Ref<Object> endpoints = endpointsOfApiServers(servers);
            put(endpoints, listed);
            put(sliceOfApiServers(*endpoints), slice);
        }
    }
    if (txn.success.empty()) return;
    const base::Ref<store::Request> ask(new store::Request);
    ask->body = std::move(txn);
    sendOwn(Operation::Stage::EnsurePresence, ask, options_.requestTimeout, out);
}

// Creates what a cluster always has, where it is missing. One round is under way at a time, and the
// pause grows while etcd refuses the writes.
void ApiServer::ensureSystemObjects(ServerOutbox& out) {
    if (!ready() || out.now() < nextSystemRound_) return;
    for (const auto& [call, op] : operations_)
        if (op.ofSystem) return;
    bool missing = false;
    const auto createOne = [&](RequestRef request) {
        missing = true;
        Operation op;
        op.mutating = op.ofSystem = true;
        op.request = std::move(request);
        op.deadline = out.now() + options_.requestTimeout;
        ++mutating_;
        write(std::move(op), out);
    };
    // Once, with the cluster: who deletes it does not want it.
    if (options_.defaultStorageClass && !cached(keyOf(Kind::Namespace, {}, names::systemNamespace)))
        createOne(creation(
            Kind::StorageClass,
            {{"metadata",
              {{"name", "standard"},
               {"annotations", {{"storageclass.kubernetes.io/is-default-class", "true"}}}}},
             {"provisioner", names::localProvisioner},
             {"reclaimPolicy", "Delete"},
             {"volumeBindingMode", "WaitForFirstConsumer"}}));
    for (const std::string_view name : systemNamespaces)
        if (!cached(keyOf(Kind::Namespace, {}, name)))
            createOne(creation(Kind::Namespace, {{"metadata", {{"name", name}}}}));
    for (const SystemPriority& priority : systemPriorities)
        if (!cached(keyOf(Kind::PriorityClass, {}, priority.name)))
            createOne(creation(Kind::PriorityClass, {{"metadata", {{"name", priority.name}}},
                                                     {"value", priority.value},
                                                     {"description", priority.description}}));
    const auto done = keyOf(Kind::ConfigMap, names::systemNamespace, addOnsDone);
    const bool installs = options_.addOns && !cached(done); // once, too
    if (installs && !missing)
        for (base::Json& object : addOns(options_.version)) {
            const Kind kind = findKind(object["apiVersion"].get<std::string>(),
                                       object["kind"].get<std::string>());
            const auto name = object["metadata"]["name"].get<std::string>();
            if (cached(keyOf(kind, object["metadata"]["namespace"].get<std::string>(), name)))
                continue;
            if (name == addOnsDone && missing) continue;
            if (kind == Kind::ConfigMap) fillPlaceholders(object["data"], endpoint_);
            if (kind == Kind::Deployment && name == coreDnsName && options_.dnsOnWorkers)
                keepOnWorkers(object);
            createOne(creation(kind, std::move(object)));
        }
    if (options_.addOns && !installs && !missing &&
        !cached(keyOf(Kind::Service, "default", "kubernetes")))
        createOne(creation(Kind::Service, serviceOfApiServers(options_.version)));
    ensureRoles(installs, out);
    if (options_.addOns && !missing && !hostname_.empty()) ensurePresence(out);
    // What was written is looked at, and what needs it is written next.
    systemRounds_ = missing ? systemRounds_ + 1 : 0;
    if (!missing) return;
    nextSystemRound_ = out.now() + (systemRounds_ <= quickRounds ? quickPause : slowPause);
    out.setTimer(nextSystemRound_, server::systemTimer);
}

} // namespace maqueta::api
