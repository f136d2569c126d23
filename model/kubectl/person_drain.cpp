// `kubectl drain` once the node is cordoned: every pod of it is evicted at once, asked for again
// while a budget forbids it, and waited for until it is gone (kubectl/pkg/drain/drain.go).
#include "api/kinds/node.h"
#include "api/kinds/pod.h"
#include "api/view/workloads.h"
#include "base/strings.h"
#include "kubectl/person.h"

namespace maqueta::cluster {
namespace {

// The cause that a budget gives for its refusal; empty without one.
std::string budgetCause(const api::Failure& failure) {
    const base::Json::json_pointer path("/causes/0/message");
    if (!failure.details || !failure.details->value.contains(path)) return {};
    return failure.details->value[path].get<std::string>();
}

// As Go prints a duration: "45s", "10m0s", "1h0m0s".
std::string goDuration(std::int64_t seconds) {
    std::string out;
    if (seconds >= 3600) out += std::to_string(seconds / 3600) + "h";
    if (seconds >= 60) out += std::to_string(seconds / 60 % 60) + "m";
    return out + std::to_string(seconds % 60) + "s";
}

// Which pods a drain passes over, although they are on the node (kubectl/pkg/drain/filters.go with
// --ignore-daemonsets): those of a DaemonSet would come back at once, and those of files on the
// node are not the API server's to end.
bool passesOver(const api::Pod& pod) {
    const api::OwnerReference* owner = pod.meta.controller();
    if (owner && owner->kind == "DaemonSet" && !pod.finished()) return true;
    return api::isMirror(pod);
}

std::string quoted(const DrainProgress::Pod& pod) {
    return "pods/\"" + pod.name.str() + "\" -n \"" + pod.ns.str() + "\"";
}

} // namespace

void Person::drain(const api::Response& listed, PersonOutbox& out) {
    const KubectlRequest& e = front();
    std::string alone;
    drain_ = {};
    for (const api::Versioned& item : listed.items) {
        const auto& pod = item.as<api::Pod>();
        if (passesOver(pod)) continue;
        if (!pod.meta.controller() && !pod.finished() && !e.force)
            alone += (alone.empty() ? "" : ", ") + pod.meta.ns + "/" + pod.meta.name;
        drain_.pods.push_back({.ns = pod.meta.ns, .name = pod.meta.name, .uid = pod.meta.uid});
    }
    if (!alone.empty())
        return refuse(400, "BadRequest",
                      "cannot delete Pods that declare no controller (use --force to override): " +
                          alone,
                      out);
    drain_.left = drain_.pods.size();
    if (drain_.left == 0) return finish(api::Response(), "drained", out);
    if (e.timeoutSeconds.value_or(0) > 0) // 0 is no limit, as of kubectl's --timeout
        drain_.until = out.now() + sim::seconds(*e.timeoutSeconds);
    stage_ = Stage::Draining;
    const auto count = static_cast<std::uint32_t>(drain_.pods.size());
    for (std::uint32_t pod = 0; pod < count; ++pod) evict(pod, out);
}

void Person::askForPod(std::uint32_t pod, base::Ref<api::Request> request, PersonOutbox& out) {
    request->kind = api::Kind::Pod;
    request->ns = drain_.pods[pod].ns;
    request->name = drain_.pods[pod].name;
    request->userAgent = "kubectl";
    awaitedByPod_.set(++lastTicket_, pod);
    client_.call(request, lastTicket_, out);
}

void Person::pausePod(std::uint32_t pod, sim::Duration length, PersonOutbox& out) {
    awaitedByPod_.set(++lastTicket_, pod);
    out.setTimer(out.now() + length, lastTicket_);
}

void Person::evict(std::uint32_t pod, PersonOutbox& out) {
    const DrainProgress::Pod& p = drain_.pods[pod];
    if (out.now() >= drain_.until) {
        drain_.timedOut = true;
        return leave(pod,
                     "error when evicting " + quoted(p) +
                         ": global timeout reached: " + goDuration(*front().timeoutSeconds),
                     out);
    }
    auto request = base::makeRef<api::Request>();
    request->verb = api::Verb::Create;
    request->sub = api::Subresource::Eviction;
    request->json =
        base::shareJson({{"apiVersion", "policy/v1"},
                         {"kind", "Eviction"},
                         {"metadata", {{"name", p.name.str()}, {"namespace", p.ns.str()}}}});
    askForPod(pod, std::move(request), out);
}

void Person::lookAfter(std::uint32_t pod, PersonOutbox& out) {
    auto request = base::makeRef<api::Request>();
    request->verb = api::Verb::Get;
    request->resourceVersion = -1;
    askForPod(pod, std::move(request), out);
}

void Person::onPodReply(std::uint32_t pod, const api::Response& response, PersonOutbox& out) {
    DrainProgress::Pod& p = drain_.pods.write(pod);
    const bool isUnserved = response.code == 0 || response.code == 503;
    p.attempts = isUnserved ? p.attempts + 1 : 0;
    if (isUnserved && p.attempts < options_.attempts)
        return pausePod(pod, options_.retryEvery, out);

    if (response.code == 404) return leave(pod, {}, out);
    if (p.evicted) return onEvictedPodRead(pod, response, out);
    onEvictionReply(pod, response, out);
}

void Person::onEvictionReply(std::uint32_t pod, const api::Response& response, PersonOutbox& out) {
    DrainProgress::Pod& p = drain_.pods.write(pod);
    if (response.ok()) {
        p.evicted = true;
        p.message = {};
        return lookAfter(pod, out);
    }

    const bool isHeldByBudget = response.code == 429;
    if (!isHeldByBudget)
        return leave(
            pod, "error when evicting " + quoted(p) + ": " + response.failure.message.str(), out);

    const bool told = !p.message.empty();
    p.message = response.failure.message;
    const EvictionBlocked blocked{.act = front().act,
                                  .node = front().name,
                                  .ns = p.ns,
                                  .pod = p.name,
                                  .message = p.message,
                                  .cause = budgetCause(response.failure)};
    pausePod(pod, options_.evictionRetry, out);
    if (!told) out.record(blocked);
}

void Person::onEvictedPodRead(std::uint32_t pod, const api::Response& response, PersonOutbox& out) {
    const DrainProgress::Pod& p = drain_.pods[pod];
    const std::string waiting = "error when waiting for pod \"" + p.name.str() +
                                "\" in namespace \"" + p.ns.str() + "\" to terminate: ";
    if (!response.ok()) return leave(pod, waiting + response.failure.message.str(), out);

    // Another pod may have its name by now, as a StatefulSet's has.
    const api::ObjectMeta& meta = response.object->meta;
    const bool isOverdue =
        meta.deletionTime && out.now() > *meta.deletionTime + options_.overdueDeletion;
    if (meta.uid != p.uid || (front().ofRemoval && isOverdue)) return leave(pod, {}, out);

    if (out.now() < drain_.until) return pausePod(pod, options_.drainLook, out);
    drain_.timedOut = true;
    leave(pod, waiting + "global timeout reached: " + goDuration(*front().timeoutSeconds), out);
}

// The pod is gone, or given up with an error; the last one ends the drain.
void Person::leave(std::uint32_t pod, std::string error, PersonOutbox& out) {
    DrainProgress::Pod& p = drain_.pods.write(pod);
    p.gone = true;
    --drain_.left;
    if (error.empty()) {
        const KubectlRequest of = requestFor(front().act, "Pod", p.ns, p.name);
        out.record(KubectlRequestEnd{
            .act = of.act, .title = of.title, .verb = "evicted", .ok = true, .code = 200});
    } else {
        drain_.errors.write().push_back(std::move(error));
    }
    if (drain_.left > 0) return;
    if (drain_.errors->empty()) return finish(api::Response(), "drained", out);
    std::string all = base::joined(*drain_.errors, ", ");
    if (drain_.errors->size() > 1) all = "[" + all + "]";
    refuse(drain_.timedOut ? 504 : 500, drain_.timedOut ? "Timeout" : "InternalError", all, out);
}

// The last request is queued only now, because whatever waits behind a drain goes on without it.
void Person::goOnWithRemoval(const KubectlRequest& ended, bool ok) {
    while (!ok && busy() && front().act == ended.act)
        queue_.erase(std::uint64_t{queue_.begin().key()});
    if (!ok || ended.type != KubectlRequest::Type::Drain) return;

    KubectlRequest last = ended;
    last.type = KubectlRequest::Type::RemoveNode;
    queue_.set(nextRequest_++, std::move(last));
}

// A blocked drain may go on for long. Whoever has uncordoned the node since wants to keep it.
void Person::removeNode(const api::Response& read, PersonOutbox& out) {
    if (!read.object.as<api::Node>().unschedulable)
        return refuse(409, "Conflict", "node \"" + front().name + "\" has been uncordoned", out);

    out.record(NodeDrained{front().act, front().name});
    queue_.write(std::uint64_t{queue_.begin().key()}).type = KubectlRequest::Type::Delete;
    begin(out);
}

} // namespace maqueta::cluster
