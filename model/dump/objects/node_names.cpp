#include "api/codec/parts.h"
#include "api/validation/name_rules.h"
#include "base/strings.h"
#include "dump/objects/steps.h"

namespace maqueta::dump {
namespace {

// Labels, affinities and annotations name nodes, too, so every equal text changes.
void replaceNames(base::Json& tree, const std::map<std::string, std::string>& names) {
    if (tree.is_string()) {
        const auto found = names.find(tree.get_ref<const std::string&>());
        if (found != names.end()) tree = found->second;
    } else if (tree.is_structured()) {
        for (const auto& member : tree.items())
            if (member.key() != "kind") replaceNames(member.value(), names);
    }
}

std::string validNodeName(const std::string& name) {
    // A label's value has at most 63 characters, and a number may follow.
    std::string plain = base::lowerCase(name.substr(0, 55));
    for (char& c : plain)
        if (!base::isLower(c) && !base::isDigit(c)) c = ' ';
    plain = base::joined(base::wordsOf(plain), "-");
    return plain.empty() ? "node" : plain;
}

} // namespace

void renameInvalidNodes(std::vector<base::Json>& dumped, document::Origin& origin) {
    using api::codec::textAt;
    std::set<std::string> taken, told;
    for (const base::Json& object : dumped)
        if (const base::Text kind = textAt(object, "kind"); kind == "Node")
            taken.insert(textAt(object, "metadata", "name").str());
        else if (kind == "Pod")
            taken.insert(textAt(object, "spec", "nodeName").str());
    std::map<std::string, std::string> names;
    std::map<std::string, int> clashes;
    for (const std::string& name : std::set(taken)) {
        if (name.empty() || api::dns1123SubdomainErrors(name).empty()) continue;
        const std::string stem = validNodeName(name);
        std::string& valid = names[name] = stem;
        while (!taken.insert(valid).second)
            valid = stem + "-" + std::to_string(++clashes[stem] + 1);
        told.insert(base::excerpt(name) + " → " + valid);
    }
    if (names.empty()) return;
    for (base::Json& object : dumped) replaceNames(object, names);
    tellOf(origin.assumed,
           MAQUETA_TEXT("Import", "Nodes with an invalid name in the dump were renamed: {names}."),
           told);
}

} // namespace maqueta::dump
