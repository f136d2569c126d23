#include "api/serving/server.h"

#include "api/custom/versions.h"
#include "api/discovery.h"
#include "api/serving/failures.h"
#include "api/serving/timers.h"

#include <algorithm>

namespace maqueta::api {
namespace {

bool mutates(Verb verb) {
    return verb != Verb::Get && verb != Verb::List;
}

// Fills in what the definition of a custom resource says of it, or says that there is none.
std::optional<Failure> discover(const store::Table& table, RequestRef& request) {
    if (request->listsAllCustom()) return std::nullopt;
    const Text &apiVersion = request->apiVersion, &kind = request->kindName;
    if (!mayBeCustom(apiVersion, kind)) return unknownKind(apiVersion, kind);
    std::optional<CustomKind> custom = findCustomKind(table, apiVersion, kind);
    const bool creates = request->verb == Verb::Create;
    // An owner whose definition has gone may still be asked for.
    if (!custom && (request->fieldValidation == FieldValidation::Strict || creates))
        return unknownKind(apiVersion, kind);
    // An object or its owner may be named in a version that is served no more.
    if (!custom) custom = findDefinition(table, apiVersion, kind);
    if (!custom) return std::nullopt;
    if (creates && custom->terminating) return definitionTerminating(*request);
    const bool guessed = custom->plural == guessPlural(kind);
    if (guessed && (custom->namespaced || request->ns.empty())) return std::nullopt;
    const base::Ref<Request> exact(new Request(*request));
    if (!guessed) exact->plural = custom->plural;
    if (!custom->namespaced) exact->ns = {};
    request = exact;
    return std::nullopt;
}

// What the server has no URL for: a later kind, or a subresource of a kind without it.
std::optional<Failure> unserved(const Request& request, Version version) {
    if (const KindInfo& kind = info(request.kind); !kind.isServedBy(version))
        return unknownKind(kind.apiVersion(), kind.name);
    if (request.sub == Subresource::Resize && !version.has(Feature::InPlacePodVerticalScaling)) {
        Failure failure = noSuchResource();
        failure.message = withAdviceToChoose(firstWith(Feature::InPlacePodVerticalScaling),
                                             base::verbatim(failure.message.str()))
                              .text();
        return failure;
    }
    const bool ofPods = request.sub == Subresource::Binding || request.sub == Subresource::Resize ||
                        request.sub == Subresource::Eviction ||
                        request.sub == Subresource::EphemeralContainers;
    const bool ofNamespaces = request.sub == Subresource::Finalize;
    if ((ofPods && request.kind != Kind::Pod) || (ofNamespaces && request.kind != Kind::Namespace))
        return noSuchResource();
    if (request.body && request.body->kind != request.kind)
        return badRequest("the kind of the provided object does not match the URL");
    return std::nullopt;
}

// Takes the elements out that the predicate holds for; both parts keep their order.
template <class T, class Predicate>
std::vector<T> takeIf(std::vector<T>& from, Predicate&& wanted) {
    std::vector<T> taken, kept;
    for (T& element : from) (wanted(element) ? taken : kept).push_back(std::move(element));
    from = std::move(kept);
    return taken;
}

} // namespace

ApiServer::ApiServer() = default;
ApiServer::ApiServer(const ApiServer&) = default;
ApiServer::ApiServer(ApiServer&&) noexcept = default;
ApiServer& ApiServer::operator=(const ApiServer&) = default;
ApiServer& ApiServer::operator=(ApiServer&&) noexcept = default;
ApiServer::~ApiServer() = default;

ApiServer::ApiServer(ServerOptions options, sim::Rng rng, Text hostname, Text endpoint)
    : options_(options), rng_(rng), hostname_(std::move(hostname)), endpoint_(std::move(endpoint)) {
    windows_.write().resize(static_cast<std::size_t>(Kind::Count));
}

void ApiServer::start(ServerOutbox& out) {
    connected_ = true;
    heardAt_ = out.now();
    noteReadiness("the watch cache is being filled", out);
    fillCache(out);
    out.setTimer(out.now() + options_.healthInterval, server::healthTimer);
    out.setTimer(out.now() + options_.compactionInterval, server::compactionTimer);
    out.setTimer(out.now() + options_.bookmarkInterval, server::bookmarkTimer);
}

void ApiServer::onClient(ProcessId client, const ToServer& message, ServerOutbox& out) {
    if (const auto* call = std::get_if<CallMessage>(&message))
        onCall(client, *call, out);
    else if (const auto* start = std::get_if<WatchStart>(&message))
        onWatchStart(client, *start, out);
    else
        watchers_.write().remove(client, std::get<WatchStop>(message).watch);
}

void ApiServer::onCall(ProcessId client, const CallMessage& message, ServerOutbox& out) {
    Operation op;
    op.client = client;
    op.call = message.call;
    op.request = message.request;
    op.mutating = mutates(message.request->verb);
    op.deadline = out.now() + options_.requestTimeout;
    if (!filled_) return refuse(op, notInitialized(), out);
    auto why = op.request->kind == Kind::Other ? discover(picture_.table, op.request)
                                               : unserved(*op.request, options_.version);
    if (why) return refuse(op, std::move(*why), out);
    if (!op.mutating && (asksForNodeMetrics(*op.request) || asksForPodMetrics(*op.request)))
        return readMetrics(std::move(op), out);
    if (!op.mutating) return read(std::move(op), out);
    if (isFull()) return refuse(op, tooManyRequests(), out);
    ++mutating_;
    write(std::move(op), out);
}

// The end of an operation that was counted as in flight.
void ApiServer::finish(const Operation& op, base::Ref<Response> response, ServerOutbox& out) {
    (op.mutating ? mutating_ : reading_) -= 1;
    const bool paying =
        op.stage == Operation::Stage::SpendBudget || op.stage == Operation::Stage::FetchBudget;
    if (paying && op.budget && op.request->sub != Subresource::Eviction)
        releaseQuotaLine(op.budget->meta.ns, {}, out);
    if (!op.client.valid()) return;
    if (op.request && op.request->kind == Kind::Other)
        custom::amendAnswer(*response, *op.request, picture_.table);
    if (op.request && op.request->kind == Kind::Endpoints && !op.request->apiVersion.empty() &&
        options_.version.has(Feature::EndpointsDeprecated))
        response->warnings.emplace_back(
            "v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice");
    if (response->code >= 400) out.record(RequestRefused{op.request, response->failure, op.client});
    const sim::Duration think = op.mutating ? options_.writeTime : options_.readTime;
    out.sendToClient(op.client, ReplyMessage{op.call, std::move(response)}, think);
}

// The answer to a request that never was in flight.
void ApiServer::refuse(const Operation& op, Failure failure, ServerOutbox& out) {
    (op.mutating ? mutating_ : reading_) += 1;
    finish(op, refusal(std::move(failure)), out);
}

void ApiServer::waitFor(std::int64_t version, ProcessId client, ToServer message,
                        ServerOutbox& out) {
    const sim::Time deadline = out.now() + options_.freshnessTimeout;
    waiting_.write().push_back({client, std::move(message), version, deadline});
    nextDeadline_ = std::min(nextDeadline_, deadline);
    arm(nextDeadline_, out);
}

// What waited for a version of the picture that has come.
void ApiServer::releaseWaiting(ServerOutbox& out) {
    if (waiting_->empty()) return;
    const auto come =
        takeIf(waiting_.write(), [&](const Waiting& w) { return w.version <= picture_.revision; });
    for (const Waiting& w : come) onClient(w.client, w.message, out);
}

void ApiServer::onClientLost(ProcessId client, ServerOutbox&) {
    watchers_.write().removeClient(client);
    std::erase_if(waiting_.write(), [&](const Waiting& w) { return w.client == client; });
    std::vector<std::uint32_t> orphaned;
    for (const auto& [call, op] : operations_)
        if (op.client == client) orphaned.push_back(call);
    for (const std::uint32_t call : orphaned) operations_.write(call).client = {};
    for (Operation& op : waitForLease_.write())
        if (op.client == client) op.client = {};
    for (Operation& op : paused_.write())
        if (op.client == client) op.client = {};
    for (Operation& op : scrape_.write().waiting)
        if (op.client == client) op.client = {};
    std::vector<Text> lines;
    for (const auto& [ns, line] : quotaLines_) lines.push_back(ns);
    for (const Text& ns : lines)
        for (Operation& op : quotaLines_.write(ns).write())
            if (op.client == client) op.client = {};
}

void ApiServer::arm(sim::Time at, ServerOutbox& out) {
    if (at >= armedFor_) return;
    armedFor_ = at;
    out.setTimer(at, server::deadlineTimer);
}

void ApiServer::onTimer(std::uint64_t token, ServerOutbox& out) {
    switch (token) {
    case server::deadlineTimer:
        if (out.now() < armedFor_) return;
        armedFor_ = sim::Time::never();
        expire(out);
        return arm(nextDeadline_, out);
    case server::healthTimer:
        checkHealth(out);
        ensureSystemObjects(out);
        return out.setTimer(out.now() + options_.healthInterval, server::healthTimer);
    case server::systemTimer: return ensureSystemObjects(out);
    case server::compactionTimer:
        compact(out);
        return out.setTimer(out.now() + options_.compactionInterval, server::compactionTimer);
    case server::bookmarkTimer:
        sendBookmarks(out);
        return out.setTimer(out.now() + options_.bookmarkInterval, server::bookmarkTimer);
    case server::reconnectTimer: return reconnect(out);
    case server::pauseTimer: return resumePaused(out);
    default: return;
    }
}

void ApiServer::expire(ServerOutbox& out) {
    const sim::Time now = out.now();
    nextDeadline_ = sim::Time::never();
    const auto isLate = [&](sim::Time deadline) {
        if (deadline > now) nextDeadline_ = std::min(nextDeadline_, deadline);
        return deadline <= now;
    };
    std::vector<std::uint32_t> late;
    for (const auto& [call, op] : operations_)
        if (isLate(op.deadline)) late.push_back(call);
    for (const std::uint32_t call : late) {
        const Operation op = *operations_.find(call);
        operations_.erase(call);
        onStoreSilent(op, out);
    }
    if (scrape_->underWay() && isLate(scrape_->deadline)) endScrape(out);
    const auto stale =
        takeIf(waiting_.write(), [&](const Waiting& w) { return isLate(w.deadline); });
    for (const Waiting& w : stale) {
        Failure failure = tooLargeVersion(w.version, picture_.revision);
        if (const auto* start = std::get_if<WatchStart>(&w.message)) {
            refuseWatch(w.client, start->watch, std::move(failure), out);
        } else {
            const CallMessage& call = std::get<CallMessage>(w.message);
            Operation op;
            op.client = w.client;
            op.call = call.call;
            op.request = call.request;
            op.mutating = mutates(call.request->verb);
            refuse(op, std::move(failure), out);
        }
    }
}

std::vector<network::ProcessId> ApiServer::peers() const {
    std::vector<network::ProcessId> found = watchers_->clients();
    for (const auto& [call, op] : operations_) found.push_back(op.client);
    for (const Waiting& w : *waiting_) found.push_back(w.client);
    for (const Operation& op : *paused_) found.push_back(op.client);
    for (const Operation& op : *waitForLease_) found.push_back(op.client);
    for (const Operation& op : scrape_->waiting) found.push_back(op.client);
    for (const auto& [ns, line] : quotaLines_)
        for (const Operation& op : *line) found.push_back(op.client);
    std::erase(found, ProcessId());
    std::sort(found.begin(), found.end());
    found.erase(std::unique(found.begin(), found.end()), found.end());
    return found;
}

} // namespace maqueta::api
