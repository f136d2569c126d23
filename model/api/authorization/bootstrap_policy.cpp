#include "api/authorization/bootstrap_policy.h"

#include "api/authorization/rules.h"
#include "api/codec/parts.h"
#include "api/kinds/kept.h"
#include "api/names.h"
#include "api/registry/registry.h"
#include "base/hash.h"
#include "base/strings.h"

#include <algorithm>
#include <map>

namespace maqueta::api {
// The build defines this function: see maqueta_embed() in CMakeLists.txt.
const std::map<std::string_view, std::string_view>& bootstrapPolicyFiles();
} // namespace maqueta::api

namespace maqueta::api::authorization {
namespace {

using base::Json;
using Words = std::vector<std::string>;

constexpr std::string_view autoUpdate = "rbac.authorization.kubernetes.io/autoupdate";
constexpr const char* aggregatePrefix = "rbac.authorization.k8s.io/aggregate-";

// All threads read these, so they hold no Text.
struct Usual {
    Kind kind = Kind::Other;
    std::string ns, name;
    std::string aggregatedTo; // "to-view", for example, or empty.
    Json content = Json::object();
    bool ofKubeadm = true;
};
using Policy = std::map<std::string, Usual, std::less<>>; // by the key in the store

Words split(std::string_view text, char separator) {
    const auto words = base::wordsOf(text, {&separator, 1});
    return {words.begin(), words.end()};
}

Json ruleOfLine(std::string_view line) {
    const Words columns = split(line, '|');
    const auto column = [&](std::size_t i) { return split(columns[i], ' '); };
    if (columns.size() == 2) return {{"verbs", column(0)}, {"nonResourceURLs", column(1)}};
    Words groups = column(1);
    std::replace(groups.begin(), groups.end(), std::string("core"), std::string());
    Json rule = {{"verbs", column(0)}, {"apiGroups", groups}, {"resources", column(2)}};
    if (columns.size() > 3) rule["resourceNames"] = column(3);
    return rule;
}

Json subjectOfWord(const std::string& word) {
    const std::string name = word.substr(word.find('=') + 1);
    if (word.starts_with("account="))
        return {{"kind", "ServiceAccount"}, {"name", name}, {"namespace", names::systemNamespace}};
    return {{"apiGroup", rbacApiGroup},
            {"kind", word.starts_with("user=") ? "User" : "Group"},
            {"name", name}};
}

Usual& addUsual(Policy& policy, const std::string& path, Kind inNamespace, Kind inCluster) {
    const Words parts = split(path, '/');
    const bool local = parts.size() > 1;
    Usual usual{local ? inNamespace : inCluster, local ? parts.front() : "", parts.back(), {}};
    return policy[keyOf(usual.kind, usual.ns, usual.name).str()] = usual;
}

// The words are those of a line "binding".
void addBinding(Policy& policy, const Words& words) {
    Usual& binding = addUsual(policy, words[1], Kind::RoleBinding, Kind::ClusterRoleBinding);
    binding.content["roleRef"] = {{"apiGroup", rbacApiGroup},
                                  {"kind", binding.ns.empty() ? "ClusterRole" : "Role"},
                                  {"name", words[2] == "=" ? binding.name : words[2]}};
    for (std::size_t i = 3; i < words.size(); ++i)
        binding.content["subjects"].push_back(subjectOfWord(words[i]));
}

Usual& addRole(Policy& policy, const Words& words) {
    const bool controller = words[0] == "controller";
    const std::string path = controller ? "system:controller:" + words[1] : words[1];
    if (controller) addBinding(policy, {"binding", path, "=", "account=" + words[1]});
    Usual& role = addUsual(policy, path, Kind::Role, Kind::ClusterRole);
    if (words.size() > 2) role.aggregatedTo = words[2];
    if (words[0] == "aggregated")
        role.content["aggregationRule"]["clusterRoleSelectors"][0]["matchLabels"]
                    [aggregatePrefix + ("to-" + role.name)] = "true";
    return role;
}

Policy readPolicy() {
    std::string text(bootstrapPolicyFiles().at("bootstrap_policy.txt"));
    for (std::size_t at = 0; (at = text.find("\n    ", at)) != std::string::npos;) text[at] = ' ';
    Policy policy;
    Usual* role = nullptr;
    for (const std::string& line : split(text, '\n')) {
        if (line == "kubeadm")
            for (auto& [key, above] : policy) above.ofKubeadm = false;
        else if (line.starts_with("binding"))
            addBinding(policy, split(line, ' '));
        else if (line.starts_with(' ') && role)
            role->content["rules"].push_back(ruleOfLine(line));
        else if (!line.starts_with('#'))
            role = &addRole(policy, split(line, ' '));
    }
    // Aggregated roles start with the rules that their controller would write, which saves writes
    // at startup.
    for (const std::string name : {"view", "edit", "admin"}) {
        Json& rules = policy.at(keyOf(Kind::ClusterRole, {}, name).str()).content["rules"];
        for (const auto& [key, part] : policy)
            if (part.aggregatedTo == "to-" + name) addMissing(rules, part.content.at("rules"));
    }
    return policy;
}

const Policy& bootstrapPolicy() {
    static const Policy policy = readPolicy();
    return policy;
}

// A label or an annotation that the object has keeps its value.
void addMarks(ObjectMeta& meta, const Usual& usual) {
    if (usual.ofKubeadm) return;
    const auto add = [](StringMap& map, std::string_view name, std::string_view value) {
        if (!map.contains(name)) map.set(name, value);
    };
    add(meta.labels, bootstrapLabel, "rbac-defaults");
    if (!usual.aggregatedTo.empty()) add(meta.labels, aggregatePrefix + usual.aggregatedTo, "true");
    add(meta.annotations, autoUpdate, "true");
}

// The uid does not use the server's random numbers, on which the names of pods depend.
ObjectRef created(const Usual& usual, sim::Time now) {
    const auto object = base::makeRef<Kept>(usual.kind);
    object->meta.ns = usual.ns;
    object->meta.name = usual.name;
    object->meta.creationTime = now;
    sim::Rng own(base::hashBytes(object->key(), static_cast<std::uint64_t>(now.ns)));
    object->meta.uid = newUid(own);
    addMarks(object->meta, usual);
    object->rest = base::shareJson(usual.content);
    return object;
}

// Returns nothing when the stored object lacks nothing.
ObjectRef completed(const Object& stored, const Usual& usual, sim::Time now) {
    const Text* updates = stored.meta.annotations.find(autoUpdate);
    if (isBootstrapPolicy(stored) || (updates && *updates == "false")) return {};
    const Json& before = codec::valueOf(stored.rest);
    if (codec::at(before, "roleRef") != codec::at(usual.content, "roleRef"))
        return created(usual, now);
    Json content = before;
    if (usual.content.contains("subjects"))
        addMissing(content["subjects"], usual.content["subjects"]);
    if (usual.content.contains("aggregationRule")) {
        addMissing(content["aggregationRule"]["clusterRoleSelectors"],
                   usual.content["aggregationRule"]["clusterRoleSelectors"]);
    } else if (usual.content.contains("rules")) {
        content.erase("aggregationRule");
        const std::vector<PolicyRule> wanted = readRole(*created(usual, now)).rules;
        for (const PolicyRule& rule : uncovered(readRole(stored).rules, wanted))
            content["rules"].push_back(toJson(rule));
    }
    const base::Ref<Object> object = stored.copy();
    addMarks(object->meta, usual);
    object->rest = base::shareJson(std::move(content));
    return object->digest() == stored.digest() ? ObjectRef() : ObjectRef(object);
}

} // namespace

std::vector<ObjectRef> reconcileBootstrapPolicy(const store::Table& objects, sim::Time now,
                                                bool withKubeadm) {
    std::vector<ObjectRef> writes;
    for (const auto& [key, usual] : bootstrapPolicy()) {
        const store::KeyValue* found = objects.find(Text(key));
        if (usual.ofKubeadm && (found || !withKubeadm)) continue;
        ObjectRef object = found ? completed(static_cast<const Object&>(*found->value), usual, now)
                                 : created(usual, now);
        if (object) writes.push_back(std::move(object));
    }
    return writes;
}

bool isBootstrapPolicy(const Object& object) {
    const ObjectMeta& meta = object.meta;
    if (info(object.kind).group != rbacApiGroup) return false;
    const auto found = bootstrapPolicy().find(object.key().view());
    if (found == bootstrapPolicy().end()) return false;
    const Usual& usual = found->second;
    ObjectMeta marks;
    addMarks(marks, usual);
    const auto same = [&](const char* field) {
        return codec::at(codec::valueOf(object.rest), field) == codec::at(usual.content, field);
    };
    // The rules of an aggregated role are its controller's work.
    return meta.labels == marks.labels && meta.annotations == marks.annotations &&
           meta.finalizers->empty() && same("roleRef") && same("subjects") &&
           same("aggregationRule") && (usual.content.contains("aggregationRule") || same("rules"));
}

} // namespace maqueta::api::authorization
