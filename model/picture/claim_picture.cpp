#include "picture/claim_picture.h"

#include "api/kinds/volumes.h"
#include "api/system_objects.h"
#include "api/view/cluster_view.h"
#include "picture/picture.h"

#include <algorithm>
#include <set>

namespace maqueta::cluster {
namespace {

void addVolume(const api::PersistentVolume& volume, ClaimPicture& out) {
    using enum api::SelectorOperator;
    out.volume = volume.name.str();
    out.size = volume.capacity.text();
    if (!volume.nodeAffinity) return;

    for (const api::NodeSelectorTerm& term : *volume.nodeAffinity) {
        auto& rules = out.affinity.emplace_back();
        for (const api::Requirement& each : term.matchExpressions) {
            rules.push_back({each.key.str(), {}, each.op == NotIn || each.op == DoesNotExist});
            if (each.op != In && each.op != NotIn) continue;
            for (const api::Text& value : each.values) rules.back().values.push_back(value.str());
        }
    }
}

// A provisioner makes the volume a moment before the claim names it.
ClaimPicture* claimThatAwaits(const api::PersistentVolume& volume,
                              std::vector<ClaimPicture>& claims) {
    if (!volume.claimRef || volume.phase == "Released") return nullptr;

    const auto found = std::ranges::find_if(claims, [&](const ClaimPicture& claim) {
        return claim.volume.empty() && claim.name == volume.claimRef->name.view() &&
               claim.ns == volume.claimRef->ns.view();
    });
    return found == claims.end() ? nullptr : &*found;
}

} // namespace

bool ClaimPicture::isReachableFrom(const MachinePicture& node) const {
    const auto holds = [&](const NodeRule& rule) {
        const bool hasLabel = std::ranges::any_of(node.labels, [&](const auto& label) {
            return label.first == rule.label &&
                   (rule.values.empty() || std::ranges::count(rule.values, label.second) > 0);
        });
        return hasLabel != rule.excludes;
    };
    return affinity.empty() || std::ranges::any_of(affinity, [&](const auto& rules) {
               return std::ranges::all_of(rules, holds);
           });
}

void paintClaims(const store::Root& root, Picture& picture) {
    const api::ClusterView view(root);
    std::set<std::string> claimed;
    for (const api::Object* object : view.all(api::Kind::PersistentVolumeClaim)) {
        const api::PersistentVolumeClaim claim = api::readClaim(*object);
        claimed.insert(claim.volumeName.str());
        if (!picture.scope.shows(claim.ns, api::isSystemObject(*object))) continue;

        picture.claims.push_back({claim.ns.str(), claim.name.str(),
                                  claim.terminating ? "Terminating" : claim.phase.str()});
        if (const api::Object* volume = view.get(api::Kind::PersistentVolume, {}, claim.volumeName))
            addVolume(api::readVolume(*volume), picture.claims.back());
    }
    if (!picture.scope.ns.empty()) return;

    for (const api::Object* object : view.all(api::Kind::PersistentVolume)) {
        if (claimed.contains(object->meta.name.str())) continue;
        const api::PersistentVolume volume = api::readVolume(*object);
        ClaimPicture* claim = claimThatAwaits(volume, picture.claims);
        addVolume(volume,
                  claim ? *claim
                        : picture.claims.emplace_back(ClaimPicture{.phase = volume.phase.str()}));
    }
}

} // namespace maqueta::cluster
