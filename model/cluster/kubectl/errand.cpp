#include "cluster/kubectl/errand.h"

#include "api/authorization/rbac.h"
#include "api/codec/parts.h"
#include "api/discovery.h"
#include "api/http/request.h"
#include "api/registry/limits.h"
#include "api/serving/failures.h"
#include "cluster/acts/edit_summary.h"
#include "cluster/kubectl/dry_run.h"
#include "cluster/kubectl/kubectl_apply.h"

#include <algorithm>
#include <utility>

namespace maqueta::cluster {

using base::Json;

Errand errandFor(std::uint64_t act, std::string_view kindWord, std::string_view ns,
                 std::string_view name) {
    Errand e{.act = act, .name = name, .title = {}};
    e.kind = api::findKindByWord(kindWord);
    const api::KindInfo& k = api::info(e.kind);
    if (k.namespaced) e.ns = ns;
    e.title = k.qualifiedPlural().empty()
                  ? std::string(kindWord) + "/" + std::string(name)
                  : std::string(k.qualifiedName()) + "/" + std::string(name);
    return e;
}

namespace {

Errand patchErrand(std::uint64_t act, std::string_view kindWord, std::string_view ns,
                   std::string_view name, Json patch, api::PatchType type) {
    Errand e = errandFor(act, kindWord, ns, name);
    e.type = Errand::Type::Patch;
    e.patchType = type;
    e.json = base::shareJson(std::move(patch));
    return e;
}

base::Result<Errand> applyErrand(std::uint64_t act, const Json& manifest, bool strict) {
    const auto text = [&](const Json& at, const char* key) {
        const auto it = at.find(key);
        return it != at.end() && it->is_string() ? it->get<std::string>() : std::string();
    };
    const std::string apiVersion = text(manifest, "apiVersion");
    const std::string kind = text(manifest, "kind");
    const auto meta = manifest.find("metadata");
    if (kind.empty() || apiVersion.empty() || meta == manifest.end() || !meta->is_object())
        return base::refusal(
            {MAQUETA_TEXT("Refusals", "the object to apply lacks apiVersion, kind or metadata")});
    Errand e{.act = act};
    e.kind = strict ? api::servedKind(apiVersion, kind) : api::findKind(apiVersion, kind);
    e.validation = strict ? api::FieldValidation::Strict : api::FieldValidation::AsBefore;
    e.apiVersion = apiVersion;
    e.kindName = kind;
    e.name = text(*meta, "name");
    const bool namespaced = e.kind == api::Kind::Other || api::info(e.kind).namespaced;
    if (namespaced) e.ns = text(*meta, "namespace");
    if (namespaced && e.ns.empty()) e.ns = "default";
    const std::string group = apiVersion.find('/') == std::string::npos
                                  ? ""
                                  : "." + apiVersion.substr(0, apiVersion.find('/'));
    e.title = api::lowerCase(kind) + group + "/" + e.name;
    e.json = base::shareJson(strict ? withoutServersFields(manifest) : manifest);
    return e;
}

} // namespace

bool awaitsDefinition(const Errand& errand, const api::Response& response) {
    return errand.definedBeside && response.code == 404 &&
           response.failure.message == api::noMatches(errand.apiVersion, errand.kindName);
}

base::Status withinModel(const Json& object) {
    const auto spec = object.find("spec");
    if (spec == object.end() || !spec->is_object()) return {};
    const auto replicas = spec->find("replicas");
    if (replicas == spec->end() || !replicas->is_number_integer()) return {};
    const bool fits = replicas->is_number_unsigned()
                          ? replicas->get<std::uint64_t>() <= std::uint64_t{api::mostReplicas}
                          : replicas->get<std::int64_t>() <= std::int64_t{api::mostReplicas};
    if (fits) return {};
    return base::refusal(
        {MAQUETA_TEXT("Refusals",
                      "spec.replicas: {pods} pods are more than a model holds (at most {most})"),
         {{"pods", replicas->dump()}, {"most", std::to_string(api::mostReplicas)}}});
}

bool comesFirst(const Errand& e) {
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

// Says beside what an older document applied what would become of it today.
void compareWithToday(const std::vector<Json>& objects, std::vector<Errand>& errands) {
    std::vector<std::pair<Errand, Errand*>> today;
    for (std::size_t i = 0; i < objects.size(); ++i)
        if (auto strict = applyErrand(errands[i].act, objects[i], true))
            today.emplace_back(*std::move(strict), &errands[i]);
    std::stable_partition(today.begin(), today.end(),
                          [](const auto& pair) { return comesFirst(pair.first); });
    DryRun run(nullptr);
    for (const auto& [strict, replayed] : today)
        if (const auto refusal = run.apply(strict))
            replayed->remark = "taken as when this document was saved; now it would be refused: " +
                               refusal->message;
}

base::Result<std::vector<Errand>> applyErrands(const ApplyObjects& apply, std::uint64_t number) {
    const bool strict = apply.validation == ApplyObjects::Validation::Strict;
    const std::vector<api::CustomKind> defined = kindsDefinedIn(apply.objects);
    std::vector<Errand> errands;
    for (const Json& object : apply.objects) {
        if (base::Status fits = withinModel(object); !fits) return fits.error();
        auto errand = applyErrand(number, object, strict);
        if (!errand) return errand.error();
        errand->definedBeside = std::any_of(defined.begin(), defined.end(), [&](const auto& kind) {
            return kind.serves(errand->apiVersion, errand->kindName);
        });
        errands.push_back(*std::move(errand));
    }
    if (strict)
        std::stable_partition(errands.begin(), errands.end(), comesFirst);
    else
        compareWithToday(apply.objects, errands);
    return errands;
}

base::Result<Errand> editErrand(const ObjectEdit& edit, std::uint64_t number) {
    if (const std::string pointer = changedIdentity(edit); !pointer.empty())
        return base::refusal(
            {MAQUETA_TEXT("Refusals", "an edit cannot change the {field} of an object"),
             {{"field", pointer.substr(pointer.rfind('/') + 1)}}});
    if (base::Status fits = withinModel(edit.after); !fits) return fits.error();
    const bool creates = edit.before.is_null();
    auto errand = applyErrand(number, creates ? edit.after : edit.before, true);
    if (!errand) return errand;
    if (!creates && errand->name.empty())
        return base::refusal(
            {MAQUETA_TEXT("Refusals", "manifest without {name}"), {{"name", "metadata.name"}}});
    errand->ofEdit = true;
    errand->type = creates ? Errand::Type::Create : Errand::Type::Delete;
    if (creates || edit.after.is_null()) return errand;
    errand->type = Errand::Type::Edit;
    errand->before = std::exchange(errand->json, base::shareJson(withoutServersFields(edit.after)));
    return errand;
}

base::Result<std::vector<Errand>> editErrands(const EditObjects& act, std::uint64_t number) {
    if (act.edits.empty())
        return base::refusal({MAQUETA_TEXT("Refusals", "the edit names no object")});
    std::vector<Errand> errands;
    for (const ObjectEdit& edit : act.edits) {
        auto errand = editErrand(edit, number);
        if (!errand) return errand.error();
        // An object that is deleted and created again is replaced, as by `kubectl replace --force`.
        for (Errand& earlier : errands) {
            if (earlier.type != Errand::Type::Delete || earlier.title != errand->title ||
                earlier.ns != errand->ns)
                continue;
            errand->force = true;
            if (earlier.kind == api::Kind::Pod) earlier.graceSeconds = 0;
        }
        errands.push_back(*std::move(errand));
    }
    return errands;
}

base::Error refusedRequest(const api::Failure& failure) {
    return {failure.message.str(), {}, 0, 0};
}

// "deployment.apps/web", as kubectl names what it wrote.
std::string titleOf(const api::Request& request, const api::http::Resource& resource,
                    const std::string& group) {
    std::string name = request.name.str();
    if (name.empty() && request.json)
        name = api::codec::textAt(api::codec::at(request.json->value, "metadata"), "name").str();
    return api::lowerCase(resource.kindName) + (group.empty() ? "" : "." + group) + "/" + name;
}

} // namespace

base::Result<std::vector<Errand>> errandsOf(const ClientRequest& act, std::uint64_t number,
                                            const store::Table& definitions) {
    const api::http::Url url = api::http::parseUrl(act.path);
    const auto route = api::http::routeOf(url);
    const auto resource = route ? api::http::findResource(definitions, *route) : std::nullopt;
    if (!resource || act.method == "GET") return refusedRequest(api::noSuchResource());
    const api::http::Call call{.method = act.method,
                               .contentType = act.contentType,
                               .userAgent = act.client,
                               .body = act.body ? base::shareJson(*act.body) : base::JsonRef()};
    auto made = api::http::requestOf(call, url, *route, *resource);
    if (const auto* failure = std::get_if<api::Failure>(&made)) return refusedRequest(*failure);
    Errand e{.act = number, .type = Errand::Type::Client};
    auto& request = std::get<base::Ref<api::Request>>(made);
    if (!act.groups.empty())
        request->user = std::make_shared<const api::authorization::UserInfo>(
            api::authorization::UserInfo{act.user, {}, act.groups});
    e.request = std::move(request);
    e.kind = resource->kind;
    e.ns = route->ns;
    e.name = route->name;
    e.title = titleOf(*e.request, *resource, route->group);
    return std::vector<Errand>{std::move(e)};
}

base::Result<std::vector<Errand>> errandsOf(const Intervention& act, std::uint64_t number) {
    if (const auto* edits = std::get_if<EditObjects>(&act)) return editErrands(*edits, number);
    std::vector<Errand> errands;
    if (const auto* apply = std::get_if<ApplyObjects>(&act)) {
        auto made = applyErrands(*apply, number);
        if (!made) return made.error();
        errands = *std::move(made);
    } else if (const auto* scale = std::get_if<ScaleObject>(&act)) {
        if (base::Status fits = withinModel({{"spec", {{"replicas", scale->replicas}}}}); !fits)
            return fits.error();
        Errand e =
            patchErrand(number, scale->kind, scale->ns, scale->name,
                        Json{{"spec", {{"replicas", scale->replicas}}}}, api::PatchType::Merge);
        e.sub = api::Subresource::Scale;
        errands.push_back(std::move(e));
    } else if (const auto* image = std::get_if<SetImage>(&act)) {
        Errand e = errandFor(number, image->kind, image->ns, image->name);
        e.type = Errand::Type::SetImage;
        e.container = image->container;
        e.image = image->image;
        errands.push_back(std::move(e));
    } else if (const auto* undo = std::get_if<UndoRollout>(&act)) {
        Errand e = errandFor(number, "Deployment", undo->ns, undo->name);
        e.type = Errand::Type::UndoRollout;
        e.toRevision = undo->toRevision;
        errands.push_back(std::move(e));
    } else if (const auto* cordon = std::get_if<Cordon>(&act)) {
        errands.push_back(patchErrand(number, "Node", "", cordon->node,
                                      Json{{"spec", {{"unschedulable", cordon->unschedulable}}}},
                                      api::PatchType::StrategicMerge));
    } else if (const auto* drain = std::get_if<Drain>(&act)) {
        errands.push_back(patchErrand(number, "Node", "", drain->node,
                                      Json{{"spec", {{"unschedulable", true}}}},
                                      api::PatchType::StrategicMerge));
        Errand e = errandFor(number, "Node", "", drain->node);
        e.type = Errand::Type::Drain;
        e.timeoutSeconds = drain->timeoutSeconds;
        e.force = drain->force;
        errands.push_back(std::move(e));
    } else if (const auto* remove = std::get_if<DeleteObject>(&act)) {
        Errand e = errandFor(number, remove->kind, remove->ns, remove->name);
        e.type = Errand::Type::Delete;
        e.graceSeconds = remove->graceSeconds;
        errands.push_back(std::move(e));
    }
    for (const Errand& e : errands)
        if (e.kind == api::Kind::Other && e.type != Errand::Type::Apply)
            return base::refusal(
                {MAQUETA_TEXT("Refusals", "there is no kind of object called that: {what}"),
                 {{"what", e.title.str()}}});
    return errands;
}

} // namespace maqueta::cluster
