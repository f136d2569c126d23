#include "kubectl/person.h"

#include "api/codec/codec.h"
#include "api/kinds/deployment.h"
#include "base/recover.h"
#include "kubectl/kubectl_apply.h"
#include "kubectl/kubectl_rollback.h"

namespace maqueta::cluster {

using base::Json;

namespace {

// What a real client's request did, in kubectl's words.
std::string_view clientVerb(const api::Request& request) {
    switch (request.verb) {
    case api::Verb::Create:
        return request.sub == api::Subresource::Eviction ? "evicted" : "created";
    case api::Verb::Delete:
    case api::Verb::DeleteCollection: return "deleted";
    default: return "configured";
    }
}

} // namespace

// Hears the client's answers on the person's behalf during one step.
class Person::Ear final : public api::Sink {
public:
    Ear(Person& person, PersonOutbox& out) : person_(person), out_(out) {}
    void onReply(std::uint64_t cookie, const api::Response& response) override {
        if (cookie == person_.awaited_) {
            const auto thrown = base::recoverInCluster([&] { person_.onReply(response, out_); });
            if (thrown && person_.busy()) person_.refuse(500, "InternalError", *thrown, out_);
            return;
        }
        if (const std::uint32_t* found = person_.awaitedByPod_.find(cookie)) {
            const std::uint32_t pod = *found;
            person_.awaitedByPod_.erase(cookie);
            person_.onPodReply(pod, response, out_);
        }
    }

private:
    Person& person_;
    PersonOutbox& out_;
};

Person::Person(PersonOptions options, sim::Rng rng)
    : options_(options)
    , client_(api::ClientOptions{.userAgent = "kubectl", .timeout = options.requestTimeout}, rng) {}

void Person::ask(std::vector<KubectlRequest> requests, PersonOutbox& out) {
    const bool idle = queue_.empty();
    lastAsked_ = out.now();
    for (KubectlRequest& e : requests) queue_.set(nextRequest_++, std::move(e));
    if (idle && !queue_.empty()) begin(out);
}

bool Person::followed(sim::Time now) const {
    return busy() && stage_ != Stage::Draining && front().type != KubectlRequest::Type::Client &&
           now < lastAsked_ + options_.patience;
}

std::vector<KubectlRequest> Person::takeBehindDrain() {
    std::vector<KubectlRequest> behind;
    if (stage_ != Stage::Draining) return behind;
    while (queue_.size() > 1) {
        auto second = queue_.begin();
        ++second;
        behind.push_back(second.value());
        queue_.erase(std::uint64_t{second.key()});
    }
    return behind;
}

void Person::send(base::Ref<api::Request> request, PersonOutbox& out) {
    const KubectlRequest& e = front();
    if (e.type == KubectlRequest::Type::Drain) { // asks for the pods of its node
        request->kind = api::Kind::Pod;
    } else if (stage_ == Stage::Listing) {
        request->kind = api::Kind::ReplicaSet;
        request->ns = e.ns;
    } else {
        request->kind = e.kind;
        request->apiVersion = e.apiVersion;
        request->kindName = e.kindName;
        request->ns = e.ns;
        request->name = e.name;
        if (e.type == KubectlRequest::Type::Apply || e.ofEdit)
            request->fieldValidation = api::FieldValidation::Strict;
    }
    request->userAgent = "kubectl";
    awaited_ = ++lastTicket_;
    client_.call(request, awaited_, out);
}

void Person::sendPatch(api::PatchType type, base::JsonRef patch, PersonOutbox& out) {
    auto request = base::makeRef<api::Request>();
    request->verb = api::Verb::Patch;
    request->sub = front().sub;
    request->patchType = type;
    request->json = std::move(patch);
    stage_ = Stage::Writing;
    send(std::move(request), out);
}

void Person::begin(PersonOutbox& out) {
    const KubectlRequest& e = front();
    auto request = base::makeRef<api::Request>();
    stage_ = Stage::Writing;
    if (e.type == KubectlRequest::Type::Client) {
        awaited_ = ++lastTicket_;
        return client_.callOnce(e.request, awaited_, out);
    }
    switch (e.type) {
    case KubectlRequest::Type::Create:
        request->verb = api::Verb::Create;
        request->json = base::shareJson(withLastApplied(e.json->value));
        break;
    case KubectlRequest::Type::Apply:
    case KubectlRequest::Type::Edit:
    case KubectlRequest::Type::ChangeContainer:
    case KubectlRequest::Type::UndoRollout:
    case KubectlRequest::Type::RemoveNode:
        // kubectl apply reads first, and then creates or patches; kubectl set image looks for the
        // container; kubectl rollout undo for the ReplicaSets; a removal for the cordon.
        stage_ = Stage::Reading;
        request->verb = api::Verb::Get;
        request->resourceVersion = -1;
        break;
    case KubectlRequest::Type::Patch:
        request->verb = api::Verb::Patch;
        request->sub = e.sub;
        request->json = e.json;
        request->patchType = e.patchType;
        break;
    case KubectlRequest::Type::Delete:
        request->verb = api::Verb::Delete;
        request->remove.graceSeconds = e.graceSeconds;
        request->remove.propagation = api::Propagation::Background;
        break;
    case KubectlRequest::Type::Drain:
        stage_ = Stage::Reading;
        request->verb = api::Verb::List;
        request->resourceVersion = -1;
        request->list.fieldSelector = {{.path = "spec.nodeName", .equal = true, .value = e.name}};
        break;
    case KubectlRequest::Type::Client: break;
    }
    send(std::move(request), out);
}

void Person::onReply(const api::Response& response, PersonOutbox& out) {
    if (front().type == KubectlRequest::Type::Client)
        return finish(response, clientVerb(*front().request), out);
    const bool repeated = stage_ == Stage::Reading && response.failure.reason == "ConnectionReset";
    // A finalizer keeps a replaced object for a moment.
    const bool lingers = front().ofEdit && front().force && response.code == 409;
    const bool unreachable = lingers || (response.code == 0 && !repeated) || response.code == 503 ||
                             awaitsDefinition(front(), response);
    if (unreachable && ++attempt_ < options_.attempts) return pause(options_.retryEvery, out);
    const KubectlRequest& e = front();
    if (e.type == KubectlRequest::Type::Drain && response.ok()) return drain(response, out);
    if (stage_ == Stage::Listing && response.ok()) return undoRollout(response, out);
    const bool read = stage_ == Stage::Reading && response.ok();
    if (read && e.type == KubectlRequest::Type::UndoRollout) {
        deployment_ = response.object;
        auto request = base::makeRef<api::Request>();
        request->verb = api::Verb::List;
        request->resourceVersion = -1;
        request->list.labelSelector = deployment_.as<api::Deployment>().selector;
        stage_ = Stage::Listing;
        return send(std::move(request), out);
    }
    if (read && e.type == KubectlRequest::Type::RemoveNode) return removeNode(response, out);
    if (read && e.type == KubectlRequest::Type::ChangeContainer)
        return changeContainer(response, out);
    if (read) {
        const Json live = api::encode(response.object);
        const Json patch = e.ofEdit ? editPatch(e, live) : patchFor(e, live);
        if (patch.empty()) return finish(response, "unchanged", out);
        return sendPatch(api::PatchType::Merge, base::shareJson(patch), out);
    }
    if (stage_ == Stage::Reading && response.code == 404 && e.type == KubectlRequest::Type::Apply) {
        auto request = base::makeRef<api::Request>();
        request->verb = api::Verb::Create;
        request->json = base::shareJson(withLastApplied(e.json->value));
        stage_ = Stage::Writing;
        return send(std::move(request), out);
    }
    const std::string_view verb =
        e.type == KubectlRequest::Type::Delete                                       ? "deleted"
        : e.type == KubectlRequest::Type::Patch || e.sub == api::Subresource::Resize ? "patched"
        : e.type == KubectlRequest::Type::ChangeContainer ? "image updated"
        : e.type == KubectlRequest::Type::UndoRollout     ? "rolled back"
        : response.code == 201                            ? "created"
                                                          : "configured";
    finish(response, verb, out);
}

void Person::undoRollout(const api::Response& listed, PersonOutbox& out) {
    const Rollback plan = planRollback(deployment_, listed.items, front().toRevision);
    if (!plan.refusal.empty()) return refuse(404, "NotFound", plan.refusal, out);
    if (!plan.patch) {
        api::Response same;
        same.object = deployment_;
        return finish(same, plan.skipped, out);
    }
    sendPatch(api::PatchType::Json, plan.patch, out);
}

void Person::pause(sim::Duration length, PersonOutbox& out) {
    stage_ = Stage::Pausing;
    awaited_ = ++lastTicket_;
    out.setTimer(out.now() + length, awaited_);
}

void Person::refuse(int code, std::string_view reason, const std::string& message,
                    PersonOutbox& out) {
    api::Response refused;
    refused.code = code;
    refused.failure = {code, reason, message, {}};
    finish(refused, "", out);
}

// kubectl/pkg/cmd/set/set_image.go: the container must be there.
void Person::changeContainer(const api::Response& read, PersonOutbox& out) {
    const KubectlRequest& e = front();
    const Json object = api::encode(read.object);
    Json container = e.json->value, patch;
    for (const char* list : {"/spec/containers", "/spec/initContainers"}) {
        const Json::json_pointer path(api::info(e.kind).templatePointer() + list);
        for (const Json& each : object.value(path, Json::array()))
            if (patch.is_null() &&
                (e.container.empty() || each.value("name", "") == e.container.view())) {
                container["name"] = each.value("name", "");
                patch[path] = Json::array({container});
            }
    }
    if (patch.is_null())
        return refuse(404, "NotFound", "unable to find container named \"" + e.container + "\"",
                      out);
    sendPatch(api::PatchType::StrategicMerge, base::shareJson(std::move(patch)), out);
}

void Person::finish(const api::Response& response, std::string_view verb, PersonOutbox& out) {
    const KubectlRequest e = front();
    KubectlRequestEnd end{.act = e.act,
                          .title = e.title,
                          .verb = verb,
                          .ok = response.ok(),
                          .code = response.code,
                          .reason = response.failure.reason,
                          .message = response.failure.message,
                          .object = response.object,
                          .warnings = response.warnings};
    if (e.type == KubectlRequest::Type::Client) {
        end.client = e.request->userAgent;
        end.answer = base::makeRef<api::Response>(response);
    }
    queue_.erase(std::uint64_t{queue_.begin().key()});
    const auto actGoesOn = [&] { return busy() && front().act == e.act; };
    if (e.ofEdit && !(end.ok && actGoesOn())) {
        auto answer = base::makeRef<api::Response>(response);
        for (; actGoesOn(); ++answer->remainingItems)
            queue_.erase(std::uint64_t{queue_.begin().key()});
        end.answer = std::move(answer);
    }
    if (e.ofRemoval) goOnWithRemoval(e, end.ok);
    stage_ = Stage::Idle;
    deployment_ = {};
    attempt_ = 0;
    drain_ = {};
    awaitedByPod_.clear();
    out.record(std::move(end));
    if (!queue_.empty()) return begin(out);
    out.disconnect(); // kubectl ends, and its connection with it
}

void Person::onMessage(const api::ToClient& message, PersonOutbox& out) {
    Ear ear(*this, out);
    client_.onMessage(message, out, ear);
}

void Person::onConnectionLost(api::ConnectionEnd how, PersonOutbox& out) {
    Ear ear(*this, out);
    client_.onConnectionLost(how, out, ear);
}

void Person::onTimer(std::uint64_t token, PersonOutbox& out) {
    if (api::Client::ownsToken(token)) {
        Ear ear(*this, out);
        client_.onTimer(token, out, ear);
    } else if (token == awaited_ && stage_ == Stage::Pausing) {
        begin(out);
    } else if (const std::uint32_t* found = awaitedByPod_.find(token)) {
        const std::uint32_t pod = *found;
        awaitedByPod_.erase(token);
        drain_.pods[pod].evicted ? lookAfter(pod, out) : evict(pod, out);
    }
}

} // namespace maqueta::cluster
