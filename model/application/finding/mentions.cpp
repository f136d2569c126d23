#include "application/finding/mentions.h"

#include "api/codec/parts.h"
#include "cluster/load/visitors.h"

#include <algorithm>

namespace maqueta::application::finding {
namespace {

using api::codec::at;
using api::codec::textAt;
using base::Json;

// Variables that double one another would otherwise fill the memory.
constexpr std::size_t longestExpansion = 4096;

struct Variable {
    std::string value;
    Mention source; // Complete except for the address.
};
using Variables = std::map<std::string, Variable, std::less<>>;

std::string pointerToken(const std::string& key) {
    return (Json::json_pointer() / key).to_string();
}

// Expands $(NAME) as the kubelet does, and ${NAME} and $NAME as a shell does. An unknown one
// becomes a lone "$", which no host's name has.
std::string expanded(std::string_view text, const Variables& variables) {
    constexpr std::string_view nameSigns =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_";
    const std::size_t longest = text.size() + longestExpansion;
    std::string out;
    for (std::size_t sign = text.find('$'); sign != std::string_view::npos; sign = text.find('$')) {
        out += text.substr(0, sign);
        text.remove_prefix(sign + 1);
        const std::size_t open = text.starts_with('(') || text.starts_with('{') ? 1 : 0;
        const std::size_t end = std::min(text.find_first_not_of(nameSigns, open), text.size());
        const bool closed = !open || (end < text.size() && (text[end] == ')' || text[end] == '}'));
        const auto known = variables.find(text.substr(open, end - open));
        const bool fits = closed && known != variables.end() &&
                          out.size() + known->second.value.size() <= longest;
        out += fits ? known->second.value : "$";
        if (closed) text.remove_prefix(end + open);
    }
    return out.append(text);
}

constexpr std::string_view hostVariableEnds[] = {"HOST", "HOSTNAME", "ADDR", "ADDRESS", "SERVER"};
// These values are switches, blanks to fill in, or names of the machine itself.
constexpr std::string_view valuesOfNoHost[] = {
    "all",      "any",           "auto",         "changeme", "default",
    "disabled", "empty",         "enabled",      "false",    "local",
    "loopback", "ip6-localhost", "ip6-loopback", "nil",      "no",
    "none",     "null",          "off",          "on",       "placeholder",
    "todo",     "true",          "undefined",    "unset",    "yes"};

// DB_HOST=mysq can only mean a Service, even when no port stands beside it.
bool holdsOnlyHost(const std::string& name, const std::string& value, const Address& address) {
    const std::size_t bar = name.rfind('_');
    return bar != std::string::npos && value == address.host &&
           value.find('.') == std::string::npos &&
           std::ranges::count(hostVariableEnds, std::string_view(name).substr(bar + 1)) > 0 &&
           std::ranges::count(valuesOfNoHost, std::string_view(value)) == 0;
}

// DB_HOST and PGHOST have their ports in DB_PORT and PGPORT.
const Variable* portBeside(const std::string& name, const Variables& variables) {
    for (const std::string_view end : hostVariableEnds) {
        if (!name.ends_with(end) || name == end) continue;
        const auto port = variables.find(name.substr(0, name.size() - end.size()) + "PORT");
        if (port != variables.end()) return &port->second;
    }
    return nullptr;
}

class MentionReader {
public:
    MentionReader(const Entry& workload, const Entries& entries)
        : workload_(workload), tree_(*workload.node.manifest), entries_(entries) {}

    std::vector<Mention> read() {
        readAnnotation();
        for (const std::string& container : containersOf(workload_)) {
            const Variables variables = variablesOf(container);
            readVariables(variables);
            readArguments(container, variables);
        }
        for (const Reference& reference : workload_.references)
            if (reference.kind == "ConfigMap" && reference.origin == EdgeOrigin::Files)
                readFiles(reference);
        return std::move(mentions_);
    }

private:
    void add(Mention source, Address address) {
        source.address = std::move(address);
        mentions_.push_back(std::move(source));
    }

    const Json& dataOf(const std::string& configMap) const {
        const auto found = entries_.find({"ConfigMap", workload_.node.id.ns, configMap});
        static const Json nothing = Json::object();
        if (found == entries_.end()) return nothing;
        const Json& data = at(*found->second.node.manifest, "data");
        return data.is_object() ? data : nothing;
    }

    Variable keyOfConfigMap(const std::string& name, const std::string& key) const {
        return {textAt(dataOf(name), key.c_str()).str(),
                {{},
                 EdgeOrigin::ConfigMap,
                 {MAQUETA_TEXT("Application", "in the key {key} of the ConfigMap {name}"),
                  {{"key", key}, {"name", name}}},
                 {"ConfigMap", workload_.node.id.ns, name},
                 "/data" + pointerToken(key)}};
    }

    void readAnnotation() {
        const std::string note(cluster::callsNote);
        const api::Text* calls = workload_.pod->meta.annotations.find(note);
        if (!calls) return;
        const Mention source{
            {},
            EdgeOrigin::Annotation,
            {MAQUETA_TEXT("Application", "in the annotation {name}"), {{"name", note}}},
            workload_.node.id,
            workload_.podPointer + "/metadata/annotations" + pointerToken(note)};
        for (const std::string_view call : cluster::splitCalls(*calls)) {
            const cluster::CallAim aim = cluster::readCall(call);
            add(source, {aim.host, aim.port, false, true});
        }
    }

    Variables variablesOf(const std::string& container) const {
        Variables variables;
        for (const std::string& pointer : elementsAt(tree_, container + "/envFrom")) {
            const Json& source = valueAt(tree_, pointer);
            const std::string name = textAt(at(source, "configMapRef"), "name").str();
            for (const auto& item : dataOf(name).items())
                variables[textAt(source, "prefix").str() + item.key()] =
                    keyOfConfigMap(name, item.key());
        }
        for (const std::string& pointer : elementsAt(tree_, container + "/env"))
            variables[textAt(valueAt(tree_, pointer), "name").str()] =
                variableAt(pointer, variables);
        return variables;
    }

    Variable variableAt(const std::string& pointer, const Variables& before) const {
        const Json& variable = valueAt(tree_, pointer);
        const Json& from = at(variable, "valueFrom");
        if (const Json& key = at(from, "configMapKeyRef"); key.is_object())
            return keyOfConfigMap(textAt(key, "name").str(), textAt(key, "key").str());
        if (textAt(at(from, "fieldRef"), "fieldPath") == "metadata.namespace")
            return {workload_.node.id.ns, {{}, EdgeOrigin::Spec}};
        if (from.is_object()) return {"$", {}};
        return {expanded(textAt(variable, "value"), before),
                {{},
                 EdgeOrigin::Variable,
                 {MAQUETA_TEXT("Application", "in the variable {name}"),
                  {{"name", textAt(variable, "name").str()}}},
                 workload_.node.id,
                 pointer + "/value"}};
    }

    void readVariables(const Variables& variables) {
        for (const auto& [name, variable] : variables) {
            if (variable.source.holder.empty()) continue;
            for (Address& address : addressesIn(variable.value, name, TextSort::Value)) {
                Mention source = variable.source;
                if (holdsOnlyHost(name, variable.value, address)) address.sure = true;
                const Variable* beside = portBeside(name, variables);
                const std::int32_t port = beside ? portNumberOf(beside->value) : 0;
                if (port != 0 && (address.port == 0 || address.portImplied)) {
                    address = {address.host, port, false, true};
                    source.portHolder = beside->source.holder;
                    source.portPointer = beside->source.pointer;
                }
                add(std::move(source), std::move(address));
            }
        }
    }

    void readArguments(const std::string& container, const Variables& variables) {
        std::string line;
        std::vector<std::string> pointers;
        for (const char* list : {"/command", "/args"})
            for (std::string& pointer : elementsAt(tree_, container + list)) {
                if (!valueAt(tree_, pointer).is_string()) continue;
                const auto& word = valueAt(tree_, pointer).get_ref<const std::string&>();
                line.append(expanded(word, variables)).append(" ");
                pointers.push_back(std::move(pointer));
            }
        Mention source{{},
                       EdgeOrigin::Argument,
                       {MAQUETA_TEXT("Application", "in the command of the container {name}"),
                        {{"name", textAt(valueAt(tree_, container), "name").str()}}},
                       workload_.node.id};
        for (Address& address : addressesIn(line, {}, TextSort::Command)) {
            const auto holds = std::ranges::find_if(pointers, [&](const std::string& pointer) {
                return valueAt(tree_, pointer).get_ref<const std::string&>().find(address.host) !=
                       std::string::npos;
            });
            source.pointer = holds == pointers.end() ? pointers.front() : *holds;
            add(source, std::move(address));
        }
    }

    void readFiles(const Reference& reference) {
        for (const auto& item : dataOf(reference.name.text).items()) {
            if (!reference.keys.empty() &&
                std::ranges::count(reference.keys, item.key(), &Written::text) == 0)
                continue;
            const Variable file = keyOfConfigMap(reference.name.text, item.key());
            // A key with one word is a setting, and its name says what the word means.
            const bool setting = file.value.find_first_of(" \n") == std::string::npos;
            for (Address& address :
                 addressesIn(expanded(file.value, {}), setting ? item.key() : std::string(),
                             setting ? TextSort::Value : TextSort::File))
                add(file.source, std::move(address));
        }
    }

    const Entry& workload_;
    const Json& tree_;
    const Entries& entries_;
    std::vector<Mention> mentions_;
};

} // namespace

const std::vector<Mention>& MentionCache::of(const Entry& workload, const Entries& entries) {
    std::vector<std::shared_ptr<const Json>> sources{workload.node.manifest};
    for (const Reference& reference : workload.references)
        if (reference.kind == "ConfigMap") {
            const auto map =
                entries.find({reference.kind, workload.node.id.ns, reference.name.text});
            if (map != entries.end()) sources.push_back(map->second.node.manifest);
        }
    Known& known = known_[workload.node.id];
    if (known.sources != sources)
        known = {std::move(sources), MentionReader(workload, entries).read()};
    return known.mentions;
}

} // namespace maqueta::application::finding
