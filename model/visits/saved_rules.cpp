#include "visits/saved_rules.h"

#include "api/walk.h"
#include "store/difference.h"

#include <algorithm>
#include <span>

namespace maqueta::cluster {
namespace {

using enum api::Kind;

constexpr std::array kindsOfRules{Service, EndpointSlice};
// All that a request meets on its way. A frozen node has only its own kube-proxy rules.
constexpr std::array kindsOfNetwork{Service,   EndpointSlice, Endpoints, Pod,
                                    Namespace, NetworkPolicy, Ingress,   IngressClass};

SavedRules rulesHeardAs(const store::Table& heard, const store::Root& stored,
                        std::span<const api::Kind> kinds) {
    SavedRules rules;
    store::Root older{.table = {}, .revision = stored.revision};
    const auto note = [&](const store::Value* was, const store::Value* is) {
        const base::Text key = static_cast<const api::Object*>(was ? was : is)->key();
        if (!was) return rules.unheard.push_back(key.str());

        const store::KeyValue& entry = *heard.find(key);
        older.table.set(key, entry);
        older.revision = std::max(older.revision, entry.modRevision);
    };
    for (const api::Kind kind : kinds) {
        const base::Text prefix = api::prefixOf(kind);
        store::forEachDifference(heard, stored.table, prefix, api::prefixEnd(prefix), note);
    }

    rules.older = store::snapshotOf(store::Mvcc(older, {}));
    return rules;
}

bool areCurrent(const SavedRules& rules) {
    return rules.older.root.table.empty() && rules.unheard.empty();
}

} // namespace

void saveRules(const Machines& machines, const VisitsState& visits, SavedState& state) {
    const TrafficState& traffic = *visits.traffic;
    for (std::uint32_t i = 0; i < state.machines.size(); ++i) {
        const Machine& machine = machines.machine({i});
        const bool isSynced =
            i < traffic.syncedLife.size() && traffic.syncedLife[i] == machine.life;
        state.machines[i].hasRules = isSynced || !machine.spec.isNode();
    }

    // Nodes that were frozen at one moment share their rules.
    state.rules = {rulesHeardAs(traffic.looks ? traffic.objects : visits.lastServed,
                                state.store.root, kindsOfNetwork)};
    std::vector<const traffic::Known*> sources{nullptr};
    for (const auto& [machine, node] : traffic.stale) {
        if (!node.hasRules) continue;
        const auto at = std::size_t(std::ranges::find(sources, node.known.get()) - sources.begin());
        if (at == sources.size()) {
            sources.push_back(node.known.get());
            state.rules.push_back(rulesHeardAs(node.known->from, state.store.root, kindsOfRules));
        }
        state.rules[at].machines.push_back(machine);
    }
    std::erase_if(state.rules, areCurrent);
}

store::Table heardObjects(const SavedRules& rules, const SavedState& state) {
    store::Table objects = state.store.root.table;
    for (const std::string& key : rules.unheard) objects.erase(base::Text(key));
    for (auto older = rules.older.root.table.begin(); !older.atEnd(); ++older)
        objects.set(older.key(), older.value());
    return objects;
}

} // namespace maqueta::cluster
