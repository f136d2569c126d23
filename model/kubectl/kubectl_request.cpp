#include "kubectl/kubectl_request.h"

#include "acts/edit_summary.h"
#include "api/authorization/rbac.h"
#include "api/codec/parts.h"
#include "api/discovery.h"
#include "api/http/request.h"
#include "api/registry/limits.h"
#include "api/serving/failures.h"
#include "base/strings.h"
#include "kubectl/kubectl_apply.h"

#include <algorithm>
#include <utility>

namespace maqueta::cluster {

using base::Json;

KubectlRequest requestFor(std::uint64_t act, std::string_view kindWord, std::string_view ns,
                          std::string_view name) {
    KubectlRequest e{.act = act, .name = name, .title = {}};
    e.kind = api::findKindByWord(kindWord);
    const api::KindInfo& k = api::info(e.kind);
    if (k.namespaced) e.ns = ns;
    e.title = k.qualifiedPlural().empty()
                  ? std::string(kindWord) + "/" + std::string(name)
                  : std::string(k.qualifiedName()) + "/" + std::string(name);
    return e;
}

namespace {

KubectlRequest patchRequest(std::uint64_t act, std::string_view kindWord, std::string_view ns,
                            std::string_view name, Json patch, api::PatchType type) {
    KubectlRequest e = requestFor(act, kindWord, ns, name);
    e.type = KubectlRequest::Type::Patch;
    e.patchType = type;
    e.json = base::shareJson(std::move(patch));
    return e;
}

KubectlRequest resizeRequest(const ResizePod& resize, std::uint64_t act) {
    Json resources = Json::object();
    const auto set = [&](const char* list, const char* name, const std::string& amount) {
        if (!amount.empty()) resources[list][name] = amount;
    };
    set("requests", "cpu", resize.cpu);
    set("requests", "memory", resize.memory);
    set("limits", "cpu", resize.cpuLimit);
    set("limits", "memory", resize.memoryLimit);
    KubectlRequest e = requestFor(act, "Pod", resize.ns, resize.name);
    e.type = KubectlRequest::Type::ChangeContainer;
    e.sub = api::Subresource::Resize;
    e.container = resize.container;
    e.json = base::shareJson({{"resources", std::move(resources)}});
    return e;
}

base::Result<KubectlRequest> applyRequest(std::uint64_t act, const Json& manifest) {
    using api::codec::textAt;
    const std::string apiVersion = textAt(manifest, "apiVersion").str();
    const std::string kind = textAt(manifest, "kind").str();
    const auto meta = manifest.find("metadata");
    if (kind.empty() || apiVersion.empty() || meta == manifest.end() || !meta->is_object())
        return base::refusal(
            {MAQUETA_TEXT("Refusals", "the object to apply lacks apiVersion, kind or metadata")});
    KubectlRequest e{.act = act};
    e.kind = api::servedKind(apiVersion, kind);
    e.apiVersion = apiVersion;
    e.kindName = kind;
    e.name = textAt(*meta, "name");
    const bool namespaced = e.kind == api::Kind::Other || api::info(e.kind).namespaced;
    if (namespaced) e.ns = textAt(*meta, "namespace");
    if (namespaced && e.ns.empty()) e.ns = "default";
    const std::string group =
        !base::contains(apiVersion, '/') ? "" : "." + apiVersion.substr(0, apiVersion.find('/'));
    e.title = base::lowerCase(kind) + group + "/" + e.name;
    e.json = base::shareJson(withoutServersFields(manifest));
    return e;
}

} // namespace

bool awaitsDefinition(const KubectlRequest& request, const api::Response& response) {
    return request.definedBeside && response.code == 404 &&
           response.failure.message == api::noMatches(request.apiVersion, request.kindName);
}

base::Status withinModel(const Json& object) {
    const Json& replicas = api::codec::at(object, "spec", "replicas");
    if (!replicas.is_number_integer()) return {};
    const bool fits = replicas.is_number_unsigned()
                          ? replicas.get<std::uint64_t>() <= std::uint64_t{api::mostReplicas}
                          : replicas.get<std::int64_t>() <= std::int64_t{api::mostReplicas};
    if (fits) return {};
    return base::refusal(
        {MAQUETA_TEXT("Refusals",
                      "spec.replicas: {pods} pods are more than a model holds (at most {most})"),
         {{"pods", replicas.dump()}, {"most", std::to_string(api::mostReplicas)}}});
}

bool comesFirst(const KubectlRequest& e) {
    return e.kind == api::Kind::Namespace || e.kind == api::Kind::CustomResourceDefinition;
}

namespace {

std::vector<api::CustomKind> kindsDefinedIn(const std::vector<Json>& objects) {
    std::vector<api::CustomKind> kinds;
    for (const Json& object : objects)
        if (object.is_object() && object.value("kind", Json()) == "CustomResourceDefinition")
            if (auto kind = api::definedBy(object)) kinds.push_back(*std::move(kind));
    return kinds;
}

base::Result<std::vector<KubectlRequest>> applyRequests(const ApplyObjects& apply,
                                                        std::uint64_t number) {
    const std::vector<api::CustomKind> defined = kindsDefinedIn(apply.objects);
    std::vector<KubectlRequest> requests;
    for (const Json& object : apply.objects) {
        if (base::Status fits = withinModel(object); !fits) return fits.error();
        auto request = applyRequest(number, object);
        if (!request) return request.error();
        request->definedBeside = std::any_of(defined.begin(), defined.end(), [&](const auto& kind) {
            return kind.serves(request->apiVersion, request->kindName);
        });
        requests.push_back(*std::move(request));
    }
    std::stable_partition(requests.begin(), requests.end(), comesFirst);
    return requests;
}

base::Result<KubectlRequest> editRequest(const ObjectEdit& edit, std::uint64_t number) {
    if (const std::string pointer = changedIdentity(edit); !pointer.empty())
        return base::refusal(
            {MAQUETA_TEXT("Refusals", "an edit cannot change the {field} of an object"),
             {{"field", pointer.substr(pointer.rfind('/') + 1)}}});
    if (base::Status fits = withinModel(edit.after); !fits) return fits.error();
    const bool creates = edit.before.is_null();
    auto request = applyRequest(number, creates ? edit.after : edit.before);
    if (!request) return request;
    if (!creates && request->name.empty())
        return base::refusal(
            {MAQUETA_TEXT("Refusals", "manifest without {name}"), {{"name", "metadata.name"}}});
    request->ofEdit = true;
    request->type = creates ? KubectlRequest::Type::Create : KubectlRequest::Type::Delete;
    if (creates || edit.after.is_null()) return request;
    request->type = KubectlRequest::Type::Edit;
    request->before =
        std::exchange(request->json, base::shareJson(withoutServersFields(edit.after)));
    return request;
}

base::Result<std::vector<KubectlRequest>> editRequests(const EditObjects& act,
                                                       std::uint64_t number) {
    if (act.edits.empty())
        return base::refusal({MAQUETA_TEXT("Refusals", "the edit names no object")});
    std::vector<KubectlRequest> requests;
    for (const ObjectEdit& edit : act.edits) {
        auto request = editRequest(edit, number);
        if (!request) return request.error();
        // An object that is deleted and created again is replaced, as by `kubectl replace --force`.
        for (KubectlRequest& earlier : requests) {
            if (earlier.type != KubectlRequest::Type::Delete || earlier.title != request->title ||
                earlier.ns != request->ns)
                continue;
            request->force = true;
            if (earlier.kind == api::Kind::Pod) earlier.graceSeconds = 0;
        }
        requests.push_back(*std::move(request));
    }
    return requests;
}

base::Error refusedRequest(const api::Failure& failure) {
    return {failure.message.str(), {}, 0, 0};
}

// "deployment.apps/web", as kubectl names what it wrote.
std::string titleOf(const api::Request& request, const api::http::Resource& resource,
                    const std::string& group) {
    std::string name = request.name.str();
    if (name.empty() && request.json)
        name = api::codec::textAt(request.json->value, "metadata", "name").str();
    return base::lowerCase(resource.kindName) + (group.empty() ? "" : "." + group) + "/" + name;
}

} // namespace

base::Result<std::vector<KubectlRequest>> requestsOf(const ClientRequest& act, std::uint64_t number,
                                                     const store::Table& definitions,
                                                     api::Version version) {
    const api::http::Url url = api::http::parseUrl(act.path);
    const auto route = api::http::routeOf(url);
    const auto resource = route ? api::http::findResource(definitions, *route) : std::nullopt;
    if (!resource || act.method == "GET") return refusedRequest(api::noSuchResource());
    const api::http::Call call{.method = act.method,
                               .contentType = act.contentType,
                               .userAgent = act.client,
                               .body = act.body ? base::shareJson(*act.body) : base::JsonRef(),
                               .version = version};
    auto made = api::http::requestOf(call, url, *route, *resource);
    if (const auto* failure = std::get_if<api::Failure>(&made)) return refusedRequest(*failure);
    KubectlRequest e{.act = number, .type = KubectlRequest::Type::Client};
    auto& request = std::get<base::Ref<api::Request>>(made);
    if (!act.groups.empty())
        request->user = std::make_shared<const api::authorization::UserInfo>(
            api::authorization::UserInfo{act.user, {}, act.groups});
    e.request = std::move(request);
    e.kind = resource->kind;
    e.ns = route->ns;
    e.name = route->name;
    e.title = titleOf(*e.request, *resource, route->group);
    return std::vector<KubectlRequest>{std::move(e)};
}

base::Result<std::vector<KubectlRequest>> requestsOf(const Intervention& act,
                                                     std::uint64_t number) {
    if (const auto* removal = std::get_if<RemoveWorker>(&act)) {
        // Person adds the last request when the drain has ended.
        auto drain = requestsOf(Drain{removal->machine}, number);
        if (drain)
            for (KubectlRequest& each : *drain) each.ofRemoval = true;
        return drain;
    }
    if (const auto* edits = std::get_if<EditObjects>(&act)) return editRequests(*edits, number);
    std::vector<KubectlRequest> requests;
    if (const auto* apply = std::get_if<ApplyObjects>(&act)) {
        auto made = applyRequests(*apply, number);
        if (!made) return made.error();
        requests = *std::move(made);
    } else if (const auto* scale = std::get_if<ScaleObject>(&act)) {
        if (base::Status fits = withinModel({{"spec", {{"replicas", scale->replicas}}}}); !fits)
            return fits.error();
        KubectlRequest e =
            patchRequest(number, scale->kind, scale->ns, scale->name,
                         Json{{"spec", {{"replicas", scale->replicas}}}}, api::PatchType::Merge);
        e.sub = api::Subresource::Scale;
        requests.push_back(std::move(e));
    } else if (const auto* image = std::get_if<SetImage>(&act)) {
        KubectlRequest e = requestFor(number, image->kind, image->ns, image->name);
        e.type = KubectlRequest::Type::ChangeContainer;
        e.container = image->container;
        e.json = base::shareJson({{"image", image->image}});
        requests.push_back(std::move(e));
    } else if (const auto* resize = std::get_if<ResizePod>(&act)) {
        requests.push_back(resizeRequest(*resize, number));
    } else if (const auto* undo = std::get_if<UndoRollout>(&act)) {
        KubectlRequest e = requestFor(number, "Deployment", undo->ns, undo->name);
        e.type = KubectlRequest::Type::UndoRollout;
        e.toRevision = undo->toRevision;
        requests.push_back(std::move(e));
    } else if (const auto* cordon = std::get_if<Cordon>(&act)) {
        requests.push_back(patchRequest(number, "Node", "", cordon->node,
                                        Json{{"spec", {{"unschedulable", cordon->unschedulable}}}},
                                        api::PatchType::StrategicMerge));
    } else if (const auto* drain = std::get_if<Drain>(&act)) {
        requests.push_back(patchRequest(number, "Node", "", drain->node,
                                        Json{{"spec", {{"unschedulable", true}}}},
                                        api::PatchType::StrategicMerge));
        KubectlRequest e = requestFor(number, "Node", "", drain->node);
        e.type = KubectlRequest::Type::Drain;
        e.timeoutSeconds = drain->timeoutSeconds;
        e.force = drain->force;
        requests.push_back(std::move(e));
    } else if (const auto* remove = std::get_if<DeleteObject>(&act)) {
        KubectlRequest e = requestFor(number, remove->kind, remove->ns, remove->name);
        e.type = KubectlRequest::Type::Delete;
        e.graceSeconds = remove->graceSeconds;
        requests.push_back(std::move(e));
    }
    for (const KubectlRequest& e : requests)
        if (e.kind == api::Kind::Other && e.type != KubectlRequest::Type::Apply)
            return base::refusal(
                {MAQUETA_TEXT("Refusals", "there is no kind of object called that: {what}"),
                 {{"what", e.title.str()}}});
    return requests;
}

} // namespace maqueta::cluster
