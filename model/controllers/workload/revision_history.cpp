#include "controllers/workload/revision_history.h"

#include "api/kinds/kept.h"
#include "api/schema/tree.h"
#include "base/hash.h"
#include "controllers/loop/requests.h"
#include "controllers/workload/claim.h"
#include "controllers/workload/pods.h"
#include "controllers/workload/rollout.h"

#include <algorithm>

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::Versioned;
using base::Json;

std::int64_t numberOf(const Versioned& revision) {
    return api::readControllerRevision(*revision.object).revision;
}

const Json& dataOf(const Versioned& revision) {
    static const Json nothing;
    const Json* data = api::readControllerRevision(*revision.object).data.json;
    return data ? *data : nothing;
}

// Returns true only if the revision holds that template, and copies nothing to find out. After
// false, the caller must still compare the two in full.
bool surelyHolds(const Versioned& revision, api::UnparsedTemplate podTemplate) {
    struct Held {
        std::optional<std::uint64_t> digest;
    };
    const auto read = [&](Held& held) {
        Json plain = api::codec::follow(dataOf(revision), "spec.template");
        if (!plain.is_object()) return;
        plain.erase("$patch");
        if (revisionDataOf({{&plain}}) == dataOf(revision)) held.digest = base::digestOf(plain);
    };
    return podTemplate.json && revision->rest &&
           revision->rest.memo<Held>(read).digest == base::digestOf(*podTemplate.json);
}

std::string hashOf(const Json& data, std::int64_t collisions) {
    std::string bytes = data.dump();
    if (collisions > 0) bytes += std::to_string(collisions);
    return safeEncode(std::to_string(base::fnv1a32(bytes)));
}

} // namespace

Json revisionDataOf(api::UnparsedTemplate podTemplate) {
    Json data = podTemplate.json ? *podTemplate.json : Json::object();
    data["$patch"] = "replace";
    return {{"spec", {{"template", std::move(data)}}}};
}

sim::Cow<api::PodTemplate> templateOfRevision(const Versioned& revision) {
    Json plain = api::codec::follow(dataOf(revision), "spec.template");
    if (!plain.is_object()) return {};
    plain.erase("$patch");
    return api::UnparsedTemplate{{&plain}}.parse();
}

Versioned RevisionHistory::named(std::string_view name) const {
    const auto found = std::find_if(all_.begin(), all_.end(),
                                    [&](const Versioned& r) { return r->meta.name == name; });
    return found == all_.end() ? Versioned() : *found;
}

Outcome RevisionHistory::find(const api::LabelSelector& selector) {
    Claimed claimed;
    if (const Outcome o = claim(sync_, *owner_.object, selector, Kind::ControllerRevision, claimed);
        o != Outcome::Done)
        return o;
    for (const Owned* revision : claimed.all()) all_.push_back(revision->object);
    std::stable_sort(all_.begin(), all_.end(), [](const Versioned& a, const Versioned& b) {
        if (numberOf(a) != numberOf(b)) return numberOf(a) < numberOf(b);
        return wholeSeconds(a->meta.creationTime) < wholeSeconds(b->meta.creationTime);
    });
    if (!all_.empty() && surelyHolds(all_.back(), template_)) {
        newest_ = all_.back();
        return Outcome::Done;
    }
    const std::int64_t next = all_.empty() ? 1 : numberOf(all_.back()) + 1;
    const Json data = revisionDataOf(template_);
    auto equal = std::find_if(all_.rbegin(), all_.rend(),
                              [&](const Versioned& r) { return dataOf(r) == data; });
    // An import stores a template as it is spelled. It is the same one.
    const api::schema::Struct& type = *api::schema::structOf(owner_->kind);
    if (equal == all_.rend())
        equal = std::find_if(all_.rbegin(), all_.rend(), [&](const Versioned& r) {
            return api::schema::readWhatFits(dataOf(r), type) == data;
        });
    if (equal == all_.rend()) return create(next, data);
    newest_ = *equal;
    if (equal == all_.rbegin()) return Outcome::Done;
    const Written renumbered = writeKept(sync_, newest_, api::Subresource::None,
                                         [&](api::ObjectMeta&, Json& c) { c["revision"] = next; });
    if (renumbered.outcome == Outcome::Done) newest_ = renumbered.object;
    return renumbered.outcome;
}

Outcome RevisionHistory::create(std::int64_t number, const Json& data) {
    const api::Object& owner = *owner_.object;
    const sim::Cow<api::PodTemplate> podTemplate = template_.parse();
    while (true) {
        const std::string hash = hashOf(data, collisions_);
        base::Ref<api::Kept> revision(new api::Kept(Kind::ControllerRevision));
        revision->meta.ns = owner.meta.ns;
        revision->meta.name = owner.meta.name + "-" + hash;
        revision->meta.labels = podTemplate->labels;
        revision->meta.labels.set(hashLabel_, hash);
        revision->meta.annotations = owner.meta.annotations;
        revision->meta.owners.write().push_back(controllerReference(owner));
        revision->rest = base::shareJson({{"data", data}, {"revision", number}});
        const Answer* answer = sync_.ask([&] { return createRequest(revision); });
        if (!answer) return Outcome::Waiting;
        // Made before, and not seen yet; or another template with this hash.
        const bool existed = answer->exists();
        if (existed)
            answer = sync_.get(Kind::ControllerRevision, owner.meta.ns, revision->meta.name);
        if (!answer || !answer->ok()) return doneIfOk(answer);
        if (!existed || dataOf(answer->object) == data) {
            newest_ = answer->object;
            all_.push_back(newest_);
            return Outcome::Done;
        }
        ++collisions_;
    }
}

Outcome RevisionHistory::remove(const Versioned& revision) {
    return doneIfOkOrGone(
        sync_.remove(Kind::ControllerRevision, revision->meta.ns, revision->meta.name));
}

} // namespace maqueta::controllers
