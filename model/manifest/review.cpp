#include "manifest/review.h"

#include "api/codec/parts.h"
#include "api/discovery.h"
#include "api/view/manifests.h"
#include "base/strings.h"
#include "kubectl/dry_run.h"
#include "manifest/image_remarks.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace maqueta::manifest {
namespace {

using api::Kind;
using base::Json;

// The Job that comes with ingress-nginx and other webhooks writes the Secret that their pods mount.
// Returns its id, or nothing for any other object.
api::ObjectId secretMadeBy(const Json& object) {
    constexpr std::string_view flag = "--secret-name=";
    for (const api::Located& container : api::containersOf(object)) {
        const std::vector<api::Located> args = container.all("args");
        if (!base::contains(container.text("image"), "kube-webhook-certgen") || args.empty() ||
            args.front().value != "create")
            continue;
        for (const api::Located& arg : args)
            if (arg.text().starts_with(flag))
                return {"Secret", api::idOf(object).ns, arg.text().substr(flag.size())};
    }
    return {};
}

// No definition can have a group without a dot, so an unknown kind of such a group is a mistake.
bool isOfCustomGroup(const Json& object) {
    const api::Located manifest{object};
    const std::string version = manifest.text("apiVersion");
    return api::findKind(version, manifest.text("kind")) == Kind::Other &&
           base::contains(version, '.');
}

// What is in the cluster, and what is in the files.
class Present final : public api::StoredObjects {
public:
    Present(const store::Root& cluster, const std::vector<ReviewedObject>& objects)
        : StoredObjects(cluster.table), objects_(objects) {
        for (const ReviewedObject& object : objects) {
            ids_.insert(api::idOf(object.manifest.json));
            ids_.insert(secretMadeBy(object.manifest.json));
        }
    }
    bool has(Kind kind, std::string_view ns, std::string_view name) const override {
        return ids_.contains(
                   {std::string(api::info(kind).name), std::string(ns), std::string(name)}) ||
               StoredObjects::has(kind, ns, name);
    }
    const base::Json* customSpec(std::string_view apiVersion,
                                 std::string_view kind) const override {
        for (const ReviewedObject& object : objects_) {
            if (object.kind != Kind::CustomResourceDefinition) continue;
            const auto defined = api::definedBy(object.manifest.json);
            if (defined && defined->serves(apiVersion, kind))
                return &object.manifest.json.at("spec");
        }
        return StoredObjects::customSpec(apiVersion, kind);
    }

private:
    const std::vector<ReviewedObject>& objects_;
    std::set<api::ObjectId> ids_;
};

} // namespace

std::string ToldRemark::text() const {
    const Place& first = places.front();
    std::string out = first.file;
    if (first.line > 0) out += ":" + std::to_string(first.line);
    if (!out.empty()) out += ": ";
    out += first.title;
    if (places.size() > 1)
        out += " and " + std::to_string(places.size() - 1) + " more";
    else if (!first.field.empty())
        out += ": " + first.field;
    return out + ": " + says.text();
}

bool Review::isPlain() const {
    return refused.empty() && warnings.empty() &&
           std::all_of(accepted.begin(), accepted.end(), [](const ReviewedObject& each) {
               return std::ranges::all_of(each.remarks, [](const api::Remark& remark) {
                   return subjectOf(remark.says) == RemarkSubject::UnknownImage;
               });
           });
}

std::vector<Json> Review::objects() const {
    std::vector<Json> out;
    for (const ReviewedObject& each : accepted) out.push_back(each.manifest.json);
    return out;
}

cluster::Intervention Review::act(std::string title) const {
    cluster::ApplyObjects apply{.objects = objects(), .title = std::move(title)};
    for (const ReviewedObject& each : accepted) {
        apply.texts.push_back(each.manifest.text);
        if (each.isStandIn()) apply.standIns.push_back(api::idOf(each.manifest.json).text());
    }

    for (const RefusedObject& each : refusedObjects)
        if (drawsRefused || each.lacksDefinition) apply.unapplied.push_back(each.json);
    apply.forDrawing = isDesign;
    apply.foundCalls = foundCalls;

    const auto isBuiltIn = [](const ReviewedObject& each) {
        return each.manifest.isExample || each.isStandIn();
    };
    if (!apply.unapplied.empty() || !std::ranges::all_of(accepted, isBuiltIn)) return apply;
    return cluster::builtIn(std::move(apply));
}

std::vector<ToldRemark> Review::remarks() const {
    std::vector<ToldRemark> told;
    std::map<std::string, std::size_t> known; // by their words
    for (const ReviewedObject& object : accepted)
        for (const api::Remark& remark : object.remarks) {
            const auto [at, isNew] = known.emplace(remark.says.text(), told.size());
            if (isNew) told.push_back({remark.says, {}});
            told[at->second].places.push_back(
                {object.title, object.isStored(), remark.field, object.manifest.file,
                 object.manifest.lines.find(pointerOfField(remark.field)).line});
        }
    return told;
}

void Review::remarkFor(const store::Root& cluster) {
    const Present others(cluster, accepted);
    for (ReviewedObject& object : accepted)
        object.remarks = api::remarksOn(object.manifest.json, &others, version);
}

Review review(std::vector<ManifestObject> manifests, const store::Root* cluster,
              Definitions definitions, api::Version version) {
    Review out;
    out.version = version;
    // The sentence does not say this field. The window puts it above the refusal.
    const auto refuse = [&](const ManifestObject& object, std::string_view pointer,
                            base::Sentence why) {
        why.fields.emplace_back("refusedObject", object.json.value("kind", "") + " " +
                                                     object.json["metadata"].value("name", ""));
        out.refused.push_back(object.errorAt(pointer, std::move(why)));
        out.refusedObjects.push_back({object.json});
    };
    std::vector<std::pair<ManifestObject, cluster::KubectlRequest>> asked;
    for (ManifestObject& manifest : manifests) {
        auto requests =
            cluster::requestsOf(cluster::ApplyObjects{.objects = {manifest.json}, .title = {}}, 0);
        if (requests)
            asked.emplace_back(std::move(manifest), std::move(requests->front()));
        else
            refuse(manifest, "/spec/replicas", requests.error().sentence);
    }
    std::stable_partition(asked.begin(), asked.end(),
                          [](const auto& pair) { return cluster::comesFirst(pair.second); });
    cluster::DryRun run(cluster, version);
    for (auto& [manifest, request] : asked) {
        const auto refusal = run.apply(request);
        if (refusal && !(refusal->unknownKind && definitions == Definitions::OthersMayExist)) {
            base::Sentence why = base::verbatim(refusal->message);
            if (refusal->acceptedBy)
                why = api::withAdviceToChoose(*refusal->acceptedBy, std::move(why));
            refuse(manifest, pointerOfField(refusal->field), std::move(why));
            out.refusedObjects.back().lacksDefinition =
                refusal->unknownKind && isOfCustomGroup(manifest.json);
            continue;
        }

        out.accepted.push_back({.manifest = std::move(manifest),
                                .title = request.title.str(),
                                .kind = request.kind,

                                .remarks = {}});
    }
    out.remarkFor(cluster ? *cluster : store::Root{});
    return out;
}

const api::KindTreatment& ReviewedObject::treatment() const {
    return api::treatmentOf(api::codec::textAt(manifest.json, "apiVersion"),
                            api::codec::textAt(manifest.json, "kind"));
}

} // namespace maqueta::manifest
