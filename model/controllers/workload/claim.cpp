#include "controllers/workload/claim.h"

#include "api/codec/typed.h"
#include "base/hash.h"
#include "controllers/loop/requests.h"
#include "controllers/workload/pods.h"

#include <algorithm>

namespace maqueta::controllers {
namespace {

base::Json adoptionPatch(const api::Object& owner, const api::Object& object,
                         std::string_view finalizer) {
    base::Json metadata{{"uid", object.meta.uid.view()}};
    metadata["ownerReferences"].push_back(api::codec::treeOf(controllerReference(owner)));
    if (!finalizer.empty()) metadata["finalizers"].push_back(finalizer);
    return {{"metadata", metadata}};
}

// It is a digest of what an object must pass to belong to the owner.
std::uint64_t testOf(const api::Object& owner, const api::LabelSelector& selector) {
    std::uint64_t test = base::hashBytes(owner.meta.name, static_cast<std::uint64_t>(owner.kind));
    if (!selector.matchExpressions.empty()) return base::hashBytes(selector.text(), test);
    for (const auto& [name, value] : selector.matchLabels)
        test = base::hashBytes(value, base::hashBytes(name, test));
    return test;
}

RequestDraft patch(const api::Object& object, base::Json json) {
    return patchRequest(object.kind, object.meta.ns, object.meta.name,
                        api::PatchType::StrategicMerge, std::move(json));
}

} // namespace

Outcome claim(Sync& sync, const api::Object& owner, const api::LabelSelector& selector,
              api::Kind kind, Claimed& claimed, const ClaimRules& rules) {
    OncePerMap selected([&](const api::StringMap& labels) { return selector.matches(labels); });
    const std::uint64_t test = testOf(owner, selector);
    const auto belongs = [&](const Owned& object) {
        if (object.selectedBy == test) return true;
        if (!selected(object.labels) || (rules.fits && !rules.fits(owner, *object.object.object)))
            return false;
        object.selectedBy = test;
        return true;
    };
    std::vector<api::Versioned> released, adopted;
    const auto sort = [&](const Owned& owned) {
        if (!owned.claimable && !rules.finishedToo) return;
        if (belongs(owned))
            claimed.all_.push_back(&owned);
        else if (!owner.meta.terminating())
            released.push_back(owned.object);
    };
    sync.seen().forEachControlledBy(owner.meta.uid, kind, owner.meta.ns, sort);
    if (owner.meta.terminating()) return Outcome::Done;
    sync.seen().forEachControlledBy({}, kind, owner.meta.ns, [&](const Owned& orphan) {
        if ((orphan.claimable || rules.finishedToo) && !orphan.terminating && belongs(orphan))
            adopted.push_back(orphan.object);
    });
    if (adopted.empty() && released.empty()) return Outcome::Done;

    if (!adopted.empty()) {
        // Only a live owner may adopt: the picture may be old.
        const Answer* live = sync.get(owner.kind, owner.meta.ns, owner.meta.name);
        if (!live) return Outcome::Waiting;
        if (!live->ok() || live->object->meta.uid != owner.meta.uid ||
            live->object->meta.terminating())
            return Outcome::Failed;
    }
    const auto answers = sync.askAll(adopted.size() + released.size(), [&](std::size_t i) {
        if (i < adopted.size())
            return patch(*adopted[i].object,
                         adoptionPatch(owner, *adopted[i].object, rules.finalizer));
        const api::Object& object = *released[i - adopted.size()].object;
        return patch(object, withoutOwners(object.meta.uid, {owner.meta.uid}));
    });
    if (!answers) return Outcome::Waiting;

    Outcome outcome = Outcome::Done;
    for (std::size_t i = 0; i < answers->size(); ++i) {
        const Answer& answer = (*answers)[i];
        const bool adopting = i < adopted.size();
        const api::Object& object =
            adopting ? *adopted[i].object : *released[i - adopted.size()].object;
        // An object that went meanwhile is nobody's any more.
        if (answer.ok() && kind == api::Kind::Pod)
            sync.note(PodAdopted{object.meta.ns, object.meta.name, owner.meta.name, !adopting});
        if (answer.ok() && adopting)
            claimed.adopted_.emplace_back(answer.object ? answer.object : adopted[i]);
        else if (!answer.ok() && !answer.notFound())
            outcome = Outcome::Failed;
    }
    for (const Owned& owned : claimed.adopted_) claimed.all_.push_back(&owned);
    std::sort(claimed.all_.begin(), claimed.all_.end(), [](const Owned* a, const Owned* b) {
        return a->object->meta.name < b->object->meta.name;
    });
    return outcome;
}

} // namespace maqueta::controllers
