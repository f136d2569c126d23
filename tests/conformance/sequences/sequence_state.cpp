#include "conformance/sequences/sequence_state.h"

#include "api/codec/codec.h"

#include <algorithm>
#include <sstream>

namespace maqueta::tests {
namespace {

using FlatFields = std::map<std::string, std::string>;

// The names of a run's namespaces, nodes, classes and volumes begin with this.
constexpr std::string_view runName = "run0000a";
constexpr std::size_t minuteDigits = 8;

void replaceEach(std::string& text, std::string_view from, std::string_view to) {
    for (auto at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size()))
        text.replace(at, from.size(), to);
}

// The path and the wanted paths end in a dot.
void flatten(const base::Json& value, const std::string& path, bool whole,
             const std::vector<std::string>& wanted, FlatFields& into) {
    const auto any = [&](const auto& test) {
        return std::any_of(wanted.begin(), wanted.end(), test);
    };
    whole = whole || any([&](const std::string& each) { return each == path; });
    if (!whole && !any([&](const std::string& each) { return each.starts_with(path); })) return;
    if (value.is_structured()) {
        const bool byType = value.is_array() && path.ends_with(".conditions.");
        for (const auto& [name, item] : value.items())
            if (name != "resourceVersion")
                flatten(item, path + (byType ? item.value("type", "") : name) + ".", whole, wanted,
                        into);
    } else if (whole && !value.is_null()) {
        into[path.substr(0, path.size() - 1)] =
            value.is_string() ? value.get<std::string>() : value.dump();
    }
}

std::string partOf(const api::Object& object, const std::string& what) {
    if (what != "node") return (what == "uid" ? object.meta.uid : object.meta.name).str();
    // A DaemonSet names the node of its pod here.
    return api::encode(object, 0).at(base::Json::json_pointer(
        "/spec/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution"
        "/nodeSelectorTerms/0/matchFields/0/values/0"));
}

} // namespace

SequenceState::SequenceState(const SmallCluster& cluster, const base::Json& compared)
    : cluster_(cluster), firstMinute_(sim::unixSeconds(cluster.now()) / 60) {
    for (const auto& [kind, paths] : compared.items()) {
        if (kind == "*") continue;
        std::istringstream words(compared.value("*", "") + " " + paths.get<std::string>());
        for (std::string path; words >> path;)
            wanted_[api::findKindByWord(kind)].push_back(path + ".");
    }
}

std::string SequenceState::hide(std::string text) const {
    if (text.size() >= 20 && text[4] == '-' && text[7] == '-' && text[10] == 'T') return "<time>";
    if (text.size() == 36 && text[8] == '-' && text[13] == '-' && text[18] == '-') return "<uid>";
    for (const auto* masks : {&pods_, &hashes_, &minutes_})
        for (const auto& [name, mask] : *masks) replaceEach(text, name, mask);
    replaceEach(text, runName, "<ns>");
    return text;
}

std::string SequenceState::fill(std::string text) const {
    for (auto at = text.find("${"); at != std::string::npos; at = text.find("${", at)) {
        const std::size_t space = text.find(' ', at), end = text.find('}', at);
        const std::string what = text.substr(at + 2, space - at - 2);
        const std::string key = text.substr(space + 1, end - space - 1);
        text.replace(at, end + 1 - at,
                     what == "ago" ? sim::rfc3339(cluster_.now() - sim::seconds(std::stoi(key)))
                                   : partOf(*objects_.at(key), what));
    }
    for (const auto& [hash, mask] : hashes_) replaceEach(text, mask, hash);
    replaceEach(text, "<ns>", runName);
    return text;
}

void SequenceState::learn(const api::Object& object) {
    const std::string name = object.meta.name.str(), stem = object.meta.generateName.str();
    if (!stem.empty() && name.size() == stem.size() + 5) pods_[name] = stem + "<p>";
    if (object.kind == api::Kind::ReplicaSet || object.kind == api::Kind::ControllerRevision)
        for (const char* label :
             {"pod-template-hash", "controller.kubernetes.io/hash", "controller-revision-hash"})
            if (const api::Text* hash = object.meta.labels.find(label))
                hashes_.try_emplace(hash->str(), "<h" + std::to_string(hashes_.size() + 1) + ">");
    const std::string last = name.substr(name.find_last_not_of("0123456789") + 1);
    if (object.kind == api::Kind::Job && last.size() == minuteDigits)
        minutes_[last] = "<minute" + std::to_string(std::stoll(last) - firstMinute_) + ">";
}

base::Json SequenceState::look() {
    std::vector<api::Versioned> shown;
    for (const auto& [kind, paths] : wanted_)
        for (const api::Versioned& v : cluster_.list(kind, {}))
            if ((v->meta.ns.empty() ? v->meta.name : v->meta.ns).str().starts_with(runName) &&
                v->meta.name != "kube-root-ca.crt") {
                learn(*v.object);
                shown.push_back(v);
            }
    std::multimap<std::pair<std::string, FlatFields>, api::ObjectRef> rows;
    for (const api::Versioned& v : shown) {
        FlatFields fields, hidden;
        flatten(api::encodeForApi(*v.object, 0), "", false, wanted_[v->kind], fields);
        for (auto& [path, text] : fields) hidden[hide(path)] = hide(std::move(text));
        const bool elsewhere = !v->meta.ns.empty() && v->meta.ns != runName;
        const std::string name = (elsewhere ? v->meta.ns + "/" : "") + v->meta.name.str();
        rows.emplace(std::pair(api::kindNameOf(*v.object) + "/" + hide(name), std::move(hidden)),
                     v.object);
    }
    base::Json state = base::Json::object();
    std::map<std::string, int> twins;
    for (const auto& [row, object] : rows) {
        // Pods whose names chance chose are told apart by their fields alone.
        std::string key = row.first;
        if (key.ends_with("<p>")) key += "#" + std::to_string(twins[row.first]++);
        state[key] = row.second;
        objects_[key] = object;
    }
    return state;
}

} // namespace maqueta::tests
