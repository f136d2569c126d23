#include "lessons/recording/offer_list.h"

#include "base/strings.h"
#include "expectations/objects.h"
#include "expectations/trial.h"
#include "manifest/as_manifest.h"
#include "manifest/cluster_objects.h"

#include <algorithm>

namespace maqueta::lessons {
namespace {

using base::Json;
using base::Sentence;

constexpr std::size_t mostFieldsOffered = 12;
constexpr std::size_t longestValueOffered = 60;

Sentence startOfOffer(bool changed, const std::string& was) {
    if (!changed) return {MAQUETA_TEXT("Recording", "true from the start")};
    if (was.empty()) return {MAQUETA_TEXT("Recording", "at the start: no")};
    return {MAQUETA_TEXT("Recording", "at the start: {value}"), {{"value", was}}};
}

Sentence withSubject(const std::string& name, const Sentence& says) {
    return {"{name} {says}", {{"name", name}}, {{"says", says}}};
}

void keepIfTrue(OfferList& list, Offer offer, const std::string& was) {
    const auto goal = goalOf(offer.expect);
    if (!goal || std::ranges::count(list.offers, offer.expect, &Offer::expect) > 0) return;
    const expectations::Condition& condition = *goal->expectation.what;
    if (!condition.holds({.world = &list.now, .start = &list.atTurn})) return;
    offer.changed = !condition.holds({.world = &list.atTurn, .start = &list.atTurn});
    offer.mayBeRule = !offer.changed;
    offer.atStart = startOfOffer(offer.changed, was);
    offer.part = list.part;
    list.offers.push_back(std::move(offer));
}

bool comesThrough(const expectations::Expectation& expected, const cluster::World& world,
                  Stop stop) {
    expectations::Trial trial(expected, world);
    while (!trial.work(sim::seconds(1)))
        if (stop && *stop) return false;
    return !trial.failure();
}

Json manifestIn(const cluster::World& world, const Thing& object) {
    const expectations::ObjectName name{expectations::KindName(object.kind), object.ns,
                                        object.name};
    const api::Versioned found = name.find(world.storeRoot().table);
    if (!found) return {};
    Json out = manifest::asManifest(*found.object);
    for (const char* key : {"apiVersion", "kind"}) out.erase(key);
    for (const char* key : {"name", "namespace"}) out["metadata"].erase(key);
    // Controllers write much of a Node's spec, and a machine has better words for the rest.
    if (object.kind == "Node") out.erase("spec");
    return out;
}

struct FieldChange {
    std::string path;
    Json before; // Null stands for a field that is not there.
    Json after;
};

void collectChanges(const Json& before, const Json& after, const std::string& path,
                    std::vector<FieldChange>& out) {
    if (before == after) return;
    if (!after.is_structured()) return out.push_back({path, before, after});
    const Json old = before.type() == after.type() ? before : Json(after.type());
    const Json none;
    if (after.is_array()) {
        for (std::size_t i = 0; i < std::max(old.size(), after.size()); ++i)
            collectChanges(i < old.size() ? old[i] : none, i < after.size() ? after[i] : none,
                           std::string(path).append("[").append(std::to_string(i)).append("]"),
                           out);
        return;
    }
    Json keys = old;
    keys.update(after);
    for (const auto& item : keys.items()) {
        const std::string& key = item.key();
        const bool plain = key.find_first_of("./ ") == std::string::npos;
        collectChanges(
            old.value(key, none), after.value(key, none),
            std::string(path).append(plain ? "." : "['").append(key).append(plain ? "" : "']"),
            out);
    }
}

std::string shownValue(const Json& value) {
    if (value.is_structured() || value.is_null()) return {};
    return value.is_string() ? value.get<std::string>() : base::jsonText(value);
}

// The end of a path says enough beside the name of its object.
std::string shownPath(std::string path) {
    for (const std::string_view head : {".spec", ".template.spec", ".containers[0]", ".metadata"})
        if (path.starts_with(head) && path.size() > head.size() && path[head.size()] == '.')
            path.erase(0, head.size());
    return path.substr(1);
}

void offerField(OfferList& list, const Thing& object, const FieldChange& change, bool existed) {
    const bool secret = expectations::KindName(object.kind).builtIn == api::Kind::Secret;
    const std::string value = secret ? "" : shownValue(change.after);
    const std::string was = secret ? "" : base::excerpt(shownValue(change.before));
    const auto add = [&](const char* key, const Json& what, const char* pattern) {
        list.add({{"expect", "field"},
                  {"object", termOfObject(object)},
                  {"path", change.path},
                  {key, what}},
                 {pattern, {{"field", shownPath(change.path)}, {"value", value}}}, was);
    };
    if (change.after.is_null())
        add("absent", true, MAQUETA_TEXT("Recording", "has no {field}"));
    else if (!secret && value.size() <= longestValueOffered && !base::contains(value, '\n'))
        add("equals", change.after, MAQUETA_TEXT("Recording", "has {field}: {value}"));
    else if (existed && !change.before.is_null())
        add("unchanged", false, MAQUETA_TEXT("Recording", "has another {field}"));
    else
        add("absent", false, MAQUETA_TEXT("Recording", "has {field}"));
}

using ObjectKey = std::tuple<std::string, std::string, std::string>;

std::map<ObjectKey, Json> askedForIn(const cluster::World& world) {
    std::map<ObjectKey, Json> out;
    for (Json& object : manifest::objectsToApply(world.storeRoot())) {
        std::string kind = object.value("kind", "");
        if (expectations::KindName(kind).builtIn == api::Kind::Other) {
            const std::string version = object.value("apiVersion", "");
            kind.append(".").append(version.substr(0, version.find('/')));
        }
        const Json& meta = object["metadata"];
        ObjectKey key{kind, meta.value("namespace", ""), meta.value("name", "")};
        out.emplace(std::move(key), std::move(object));
    }
    return out;
}

} // namespace

void OfferList::add(Json expect, Sentence says, const std::string& was) {
    Sentence whole = withSubject(name, says);
    keepIfTrue(*this, {std::move(expect), std::move(says), std::move(whole), {}}, was);
}

void OfferList::addWhole(Json expect, Sentence whole, const std::string& was) {
    Sentence says = whole;
    keepIfTrue(*this, {std::move(expect), std::move(says), std::move(whole), {}}, was);
}

void OfferList::addTrial(const char* lose, Json then, Sentence says) {
    Sentence whole = name.empty() ? says : withSubject(name, says);
    trials.push_back({.expect = {{"expect", "survives"}, {"lose", lose}, {"then", std::move(then)}},
                      .says = std::move(says),
                      .whole = std::move(whole),
                      .atStart = {},
                      .mayLast = false,
                      .mayBeRule = false,
                      .part = part});
}

void OfferList::tryTrials(Stop stop) {
    for (Offer& offer : std::exchange(trials, {})) {
        const auto goal = goalOf(offer.expect);
        if (!goal || !comesThrough(goal->expectation, now, stop)) continue;
        offer.changed = !comesThrough(goal->expectation, atTurn, stop);
        offer.atStart = startOfOffer(offer.changed, {});
        offers.push_back(std::move(offer));
    }
}

std::string termOfObject(const Thing& object) {
    return object.kind + '/' + object.ns + (object.ns.empty() ? "" : "/") + object.name;
}

std::string partOfThing(const Thing& thing) {
    switch (thing.sort) {
    case Thing::Sort::Cluster: return {};
    case Thing::Sort::Machine: return "machine " + thing.name;
    case Thing::Sort::Visitors: return "visitors " + thing.name;
    case Thing::Sort::Etcd: return "rail";
    case Thing::Sort::Object: break;
    }
    const std::string path = termOfObject(thing).substr(thing.kind.size() + 1);
    return thing.kind == "Pod" ? "pod " + path : "object " + thing.kind + ' ' + path;
}

bool existsAtTurn(const OfferList& list, const Thing& object) {
    return !manifestIn(list.atTurn, object).is_null();
}

void offerChanges(OfferList& list, const Thing& object) {
    const Json before = manifestIn(list.atTurn, object);
    const Json after = manifestIn(list.now, object);
    Json exists{{"expect", "exists"}, {"object", termOfObject(object)}};
    if (after.is_null()) {
        exists["not"] = true;
        if (!before.is_null()) list.add(exists, {MAQUETA_TEXT("Recording", "is gone")});
        return;
    }
    list.add(exists, {MAQUETA_TEXT("Recording", "exists")});
    std::vector<FieldChange> changes;
    collectChanges(before, after, {}, changes);
    // What an object is for stands in its spec or its data, so its labels come last.
    std::stable_partition(changes.begin(), changes.end(), [](const FieldChange& change) {
        return !base::contains(change.path, ".metadata");
    });
    changes.resize(std::min(changes.size(), mostFieldsOffered));
    for (const FieldChange& change : changes) offerField(list, object, change, !before.is_null());
    if (before == after && object.kind != "Node")
        list.add({{"expect", "field"}, {"object", termOfObject(object)}, {"unchanged", true}},
                 {MAQUETA_TEXT("Recording", "stays as it was")});
}

std::vector<Thing> changedObjects(const OfferList& list) {
    std::map<ObjectKey, Json> differing = askedForIn(list.atTurn);
    for (auto& [key, object] : askedForIn(list.now))
        if (const auto [old, fresh] = differing.try_emplace(key); !fresh && old->second == object)
            differing.erase(old);
    std::vector<Thing> out;
    for (const auto& one : differing) {
        const auto& [kind, ns, name] = one.first;
        out.push_back({Thing::Sort::Object, kind, ns, name});
    }
    return out;
}

} // namespace maqueta::lessons
