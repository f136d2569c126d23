#include "application/finding/mentions.h"

#include "api/codec/parts.h"
#include "application/figure/store_guesses.h"
#include "base/bytes/base64.h"
#include "base/strings.h"
#include "manifest/secret_placeholder.h"
#include "visits/visitors.h"

#include <algorithm>
#include <span>

namespace maqueta::application::finding {
namespace {

using api::Located;
using api::codec::at;
using api::codec::textAt;
using base::Json;

// Variables that double one another would otherwise fill the memory.
constexpr std::size_t longestExpansion = 4096;

struct Variable {
    ExpandedText value;
    Mention source = {}; // Only `origin` and `found`.
};
using Variables = std::map<std::string, Variable, std::less<>>;

// Of a value that a picture has left out, only the calls are known.
std::string readableSecretValue(const std::string& encoded) {
    const std::string value = base::decodeBase64(encoded).value_or("");
    return manifest::callsInPlaceholder(value).value_or(value);
}

std::string pointerToken(const std::string& key) {
    return (Json::json_pointer() / key).to_string();
}

// The kubelet gives each pod the address of each Service, as in ORDERS_DB_SERVICE_HOST.
std::string unknownValueOf(std::string_view variable) {
    constexpr std::string_view end = "_SERVICE_HOST";
    if (!variable.ends_with(end) || variable.starts_with("KUBERNETES_")) return "$";

    variable.remove_suffix(end.size());
    return base::replaced(base::lowerCase(variable), "_", "-");
}

// Expands $(NAME) as the kubelet does, and ${NAME} and $NAME as a shell does. An unknown one
// becomes a lone "$", which no host's name has.
ExpandedText expanded(const ExpandedText& written, const Variables& variables) {
    constexpr std::string_view nameSigns =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_";
    std::string_view text = written.text();
    const std::size_t longest = text.size() + longestExpansion;
    ExpandedText out;
    for (std::size_t sign = text.find('$'); sign != std::string_view::npos; sign = text.find('$')) {
        out.append(written.substr(written.text().size() - text.size(), sign));
        text.remove_prefix(sign + 1);
        const std::size_t open = text.starts_with('(') || text.starts_with('{') ? 1 : 0;
        const std::size_t end = std::min(text.find_first_not_of(nameSigns, open), text.size());
        const bool closed = !open || (end < text.size() && (text[end] == ')' || text[end] == '}'));
        const auto known = variables.find(text.substr(open, end - open));
        // A Secret's value must not reach a message by way of another text.
        const bool fits = closed && known != variables.end() &&
                          known->second.source.origin != EdgeOrigin::Secret &&
                          out.text().size() + known->second.value.text().size() <= longest;
        const std::string_view name = text.substr(open, end - open);
        out.append(fits ? known->second.value
                        : ExpandedText(known == variables.end() ? unknownValueOf(name) : "$"));
        if (closed) text.remove_prefix(end + open);
    }
    out.append(written.substr(written.text().size() - text.size()));
    return out;
}

// The first value that a script gives each of its own variables: "H=db; nc $H 80".
void addAssignments(const ExpandedText& script, Variables& variables) {
    for (const std::string_view word : base::wordsOf(script.text(), " ;\n")) {
        const auto [name, value] = base::cut(word, '=');
        if (name.empty() || value.empty()) continue;
        const auto offset = static_cast<std::size_t>(value.data() - script.text().data());
        variables.emplace(name, Variable{expanded(script.substr(offset, value.size()), variables)});
    }
}

constexpr std::string_view hostVariableEnds[] = {"HOST", "HOSTNAME", "HOST_NAME",
                                                 "ADDR", "ADDRESS",  "SERVER"};
// These values are switches, blanks to fill in, or names of the machine itself.
constexpr std::string_view valuesOfNoHost[] = {
    "all",          "any",         "auto",  "changeme", "default",   "disabled",
    "empty",        "enabled",     "false", "local",    "loopback",  "ip6-localhost",
    "ip6-loopback", "nil",         "no",    "none",     "null",      "off",
    "on",           "placeholder", "todo",  "true",     "undefined", "unknown",
    "unset",        "yes"};

// DB_HOST=mysq can only mean a Service, even when no port stands beside it.
bool holdsOnlyHost(const std::string& name, const std::string& value, const Address& address) {
    const std::size_t bar = name.rfind('_');
    return bar != std::string::npos && value == address.host && !base::contains(value, '.') &&
           (base::isAmong(std::string_view(name).substr(bar + 1), hostVariableEnds) ||
            (namesStore(name) && !name.ends_with("BACKEND"))) &&
           !base::isAmong(std::string_view(value), valuesOfNoHost);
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

// JAEGER_ENABLED=false and JAEGER_DISABLED=true turn JAEGER_AGENT_HOST off.
bool isSwitchedOff(const std::string& name, const Variables& variables) {
    const auto says = [&](const std::string& key, std::string_view value) {
        const auto found = variables.find(key);
        return found != variables.end() && base::lowerCase(found->second.value.text()) == value;
    };

    for (std::size_t bar = name.find('_'); bar != name.npos; bar = name.find('_', bar + 1))
        if (const std::string subject = name.substr(0, bar);
            says(subject + "_ENABLED", "false") || says(subject + "_DISABLED", "true"))
            return true;
    return false;
}

class MentionReader {
public:
    MentionReader(const Entry& workload, const Entries& entries)
        : workload_(workload), entries_(entries) {}

    std::vector<Mention> read(const std::vector<ObjectId>& throughApi,
                              const std::vector<ObjectId>& likely) {
        readAnnotation();
        for (const Located& container : api::containersOf(workload_.manifest())) {
            Variables variables = variablesOf(container);
            readVariables(variables);
            readCommand(container, {"command", "args"}, variables);
            for (const char* handler : {"startupProbe", "livenessProbe", "readinessProbe",
                                        "lifecycle.postStart", "lifecycle.preStop"})
                readCommand(container, {std::string(handler) + ".exec.command"}, variables);
        }
        for (const api::Reference& reference : workload_.references)
            if (reference.use == api::Reference::Use::Files && isMounted(reference))
                readFiles(reference.target, reference.keys);
        for (const ObjectId& map : throughApi) readFiles(map, {});

        const std::size_t certain = mentions_.size();
        for (const ObjectId& map : likely) readFiles(map, {});
        for (Mention& mention : std::span(mentions_).subspan(certain)) mention.isGuess = true;
        return std::move(mentions_);
    }

private:
    Mention& add(const Variable& text, const Address& address) {
        Mention& mention = mentions_.emplace_back(text.source);
        mention.address = address;
        mention.host = text.value.substr(address.offset, address.host.size());
        const std::size_t end = address.offset + address.host.size();
        if (const std::string port = ':' + std::to_string(address.port);
            text.value.text().compare(end, port.size(), port) == 0)
            mention.port = text.value.substr(end + 1, port.size() - 1);
        return mention;
    }

    ExpandedText written(const Located& text) const {
        return ExpandedText(text.text(), workload_.node.id, text.pointer);
    }

    const Json& dataOf(const ObjectId& source) const {
        const auto found = entries_.find(source);
        static const Json nothing = Json::object();
        if (found == entries_.end()) return nothing;
        const Json& data = at(*found->second.node.manifest, "data");
        return data.is_object() ? data : nothing;
    }

    // `source` is a ConfigMap or a Secret.
    Variable keyOf(const ObjectId& source, const std::string& key) const {
        const std::string text = textAt(dataOf(source), key).str();
        const base::SentenceFields fields{{"key", key}, {"name", source.name}};
        if (source.kind == "Secret")
            return {ExpandedText(readableSecretValue(text)),
                    {{},
                     EdgeOrigin::Secret,
                     {MAQUETA_TEXT("Application", "in the key {key} of the Secret {name}"), fields},
                     source,
                     key}};
        return {ExpandedText(text, source, "/data" + pointerToken(key)),
                {{},
                 EdgeOrigin::ConfigMap,
                 {MAQUETA_TEXT("Application", "in the key {key} of the ConfigMap {name}"), fields},
                 source,
                 key}};
    }

    void readAnnotation() {
        const std::string note(cluster::callsNote);
        const Located notes = api::templateOf(workload_.manifest()).at("metadata.annotations");
        const Variable calls{
            written({at(notes.value, note), notes.pointer + pointerToken(note)}),
            {{},
             EdgeOrigin::Annotation,
             {MAQUETA_TEXT("Application", "in the annotation {name}"), {{"name", note}}}}};
        for (const std::string_view call : cluster::splitCalls(calls.value.text())) {
            const cluster::CallAim aim = cluster::readCall(call);
            const std::size_t host = call.starts_with("http://") || call.starts_with("https://")
                                         ? call.find('/') + 2
                                         : 0;
            add(calls, {aim.host, aim.port, false, true,
                        host + static_cast<std::size_t>(call.data() - calls.value.text().data())});
        }
    }

    const api::Reference* referenceIn(const Located& part) const {
        const std::string inside = part.pointer + '/';
        for (const api::Reference& reference : workload_.references)
            if (reference.source.pointer.starts_with(inside)) return &reference;
        return nullptr;
    }

    Variables variablesOf(const Located& container) const {
        Variables variables;
        for (const Located& from : container.all("envFrom")) {
            if (const api::Reference* source = referenceIn(from))
                for (const auto& item : dataOf(source->target).items())
                    variables[from.text("prefix") + item.key()] = keyOf(source->target, item.key());
        }
        for (const Located& variable : container.all("env"))
            variables[variable.text("name")] = variableAt(variable, variables);
        return variables;
    }

    Variable variableAt(const Located& variable, const Variables& before) const {
        const Located from = variable.at("valueFrom");
        if (const api::Reference* key = from.value.is_object() ? referenceIn(from) : nullptr)
            return keyOf(key->target, key->source.text("key"));
        if (from.text("fieldRef.fieldPath") == "metadata.namespace")
            return {ExpandedText(workload_.node.id.ns)};
        if (from.value.is_object()) return {ExpandedText("$")};
        return {expanded(written(variable.at("value")), before),
                {{},
                 EdgeOrigin::Variable,
                 {MAQUETA_TEXT("Application", "in the variable {name}"),
                  {{"name", variable.text("name")}}}}};
    }

    void readVariables(const Variables& variables) {
        for (const auto& [name, variable] : variables) {
            if (variable.source.found.empty()) continue;
            for (const Address& address :
                 addressesIn(variable.value.text(), name, TextSort::Value)) {
                if (isSwitchedOff(name, variables)) break;

                Mention& mention = add(variable, address);
                mention.variable = name;
                if (holdsOnlyHost(name, variable.value.text(), address))
                    mention.address.sure = true;
                const Variable* beside = portBeside(name, variables);
                const std::int32_t port = beside && (beside->source.origin != EdgeOrigin::Secret ||
                                                     variable.source.origin == EdgeOrigin::Secret)
                                              ? portNumberOf(beside->value.text())
                                              : 0;
                if (port != 0 && (address.port == 0 || address.portImplied)) {
                    mention.address = {address.host, port, false, true};
                    mention.port = beside->value;
                }
            }
        }
    }

    void readCommand(const Located& container, std::initializer_list<std::string> lists,
                     Variables& variables) {
        Variable line{{},
                      {{},
                       EdgeOrigin::Argument,
                       {MAQUETA_TEXT("Application", "in the command of the container {name}"),
                        {{"name", container.text("name")}}}}};
        for (const std::string& list : lists)
            for (const Located& word : container.all(list)) {
                addAssignments(written(word), variables);
                line.value.append(expanded(written(word), variables));
                line.value.append(ExpandedText(" "));
            }
        for (const Address& address : addressesIn(line.value.text(), {}, TextSort::Command))
            add(line, address);
    }

    // A chart may give all its pods the same volumes, and mount in each what that needs.
    bool isMounted(const api::Reference& reference) const {
        std::set<std::string> mounts;
        for (const Located& container : api::containersOf(workload_.manifest()))
            for (const Located& name : container.all("volumeMounts.name"))
                mounts.insert(name.text());

        const auto isIdle = [&](const Located& volume) {
            return reference.source.pointer.starts_with(volume.pointer + '/') &&
                   !mounts.contains(volume.text("name"));
        };
        return mounts.empty() ||
               std::ranges::none_of(api::templateOf(workload_.manifest()).all("spec.volumes"),
                                    isIdle);
    }

    // A configuration server hands out files such as "billing.yml", and calls nothing in them.
    bool isFileOfAnother(const std::string& key) const {
        const ObjectId& own = workload_.node.id;
        const ObjectId named{own.kind, own.ns, key.substr(0, key.rfind('.'))};
        return own.name.contains("config") && named != own && entries_.contains(named);
    }

    // No keys mean all.
    void readFiles(const ObjectId& source, const std::vector<Located>& keys) {
        for (const auto& item : dataOf(source).items()) {
            if (!keys.empty() &&
                !base::findBy(
                    keys, [](const Located& key) { return key.text(); }, item.key()))
                continue;
            if (isFileOfAnother(item.key())) continue;

            Variable file = keyOf(source, item.key());
            // A key with one word is a setting, and its name says what the word means.
            const bool setting = file.value.text().find_first_of(" \n") == std::string::npos;
            file.value = expanded(file.value, {});
            for (const Address& address :
                 addressesIn(file.value.text(), setting ? item.key() : std::string(),
                             setting ? TextSort::Value : TextSort::File))
                add(file, address);
        }
    }

    const Entry& workload_;

    const Entries& entries_;
    std::vector<Mention> mentions_;
};

// "--configmap NAME" names one, and the sidecar that Grafana's chart uses takes those with a LABEL.
// A program that has an account of its own mostly knows the one that is named after it.
void findReadsThroughApi(const Json& workload, std::set<std::string>& names,
                         std::set<std::string>& labels) {
    if (!api::templateOf(workload).text("spec.serviceAccountName").empty())
        names.insert(Located{workload}.text("metadata.name") + "-configmap");
    for (const Located& container : api::containersOf(workload)) {
        std::vector<std::string> words;
        for (const Located& argument : container.all("args")) {
            const std::string text = argument.text();
            for (const std::string_view word : base::split(text, '=')) words.emplace_back(word);
        }
        for (const Located& variable : container.all("env")) {
            words.insert(words.end(), {variable.text("name"), variable.text("value")});
            if (variable.text("name") == "LABEL") labels.insert(words.back());
        }
        for (std::size_t i = 1; i < words.size(); ++i)
            if (base::lowerCase(words[i - 1]).ends_with("configmap")) names.insert(words[i]);
    }
}

// Spring Cloud Kubernetes reads the ConfigMap that is named after the application.
std::set<std::string> namesOfApplication(const Node& workload) {
    std::set<std::string> names{workload.id.name};
    for (const char* label : {"app", "app.kubernetes.io/name"})
        if (const Labels* labels = workload.podLabels(); labels && labels->contains(label))
            names.insert(labels->at(label));
    return names;
}

} // namespace

const std::vector<Mention>& MentionCache::of(const Entry& workload, const Entries& entries) {
    Known& known = known_[workload.node.id];
    if (known.sources.empty() || known.sources.front() != workload.node.manifest) {
        known = {};
        findReadsThroughApi(workload.manifest(), known.names, known.labels);
        known.likelyNames = namesOfApplication(workload.node);
    }
    std::vector<std::shared_ptr<const Json>> sources{workload.node.manifest};
    for (const api::Reference& reference : workload.references)
        if (const auto data = entries.find(reference.target);
            data != entries.end() && data->second.node.as<Data>())
            sources.push_back(data->second.node.manifest);
    std::vector<ObjectId> throughApi;
    if (!known.names.empty() || !known.labels.empty())
        forEachIn(entries, "ConfigMap", workload.node.id.ns, [&](const Entry& map) {
            const auto hasLabel = [&](const std::string& key) {
                return map.node.labels.contains(key);
            };
            if (!known.names.contains(map.node.id.name) &&
                std::ranges::none_of(known.labels, hasLabel))
                return;
            throughApi.push_back(map.node.id);
            sources.push_back(map.node.manifest);
        });

    std::vector<ObjectId> likely;
    for (const std::string& name : known.likelyNames)
        if (const auto map = entries.find({"ConfigMap", workload.node.id.ns, name});
            map != entries.end() && !base::isAmong(map->second.node.manifest, sources)) {
            likely.push_back(map->first);
            sources.push_back(map->second.node.manifest);
        }

    if (known.sources != sources) {
        known.sources = std::move(sources);
        known.mentions = MentionReader(workload, entries).read(throughApi, likely);
    }
    return known.mentions;
}

} // namespace maqueta::application::finding
