#include "application/figure/shared_keys.h"

#include "api/view/manifests.h"
#include "application/figure/other_kinds.h"
#include "application/figure/source_lines.h"
#include "application/figure/tiers.h"
#include "application/finding/addresses.h"
#include "base/strings.h"

namespace maqueta::application {
namespace {

// The graph keeps one call, although DB_HOST and DB_URL may both name its Service.
std::set<std::string> keysWithHost(const Node& source, const std::string& host) {
    std::set<std::string> keys;
    const auto note = [&](const std::string& key, const std::string& value) {
        for (const auto& address : finding::addressesIn(value, key, finding::TextSort::Value))
            if (base::cut(address.host, '.').first == host) keys.insert(key);
    };

    for (const auto& [key, addresses] : source.as<Data>()->calls)
        for (const std::string& address : addresses) note(key, address);
    if (source.id.kind == "ConfigMap")
        for (const auto& [key, value] : labelsAt(api::Located{*source.manifest}.at("data")))
            note(key, value);
    return keys;
}

// Returns the number of the first line that names one of the keys, or 0. Some libraries fill a
// field such as `db_url` from the variable of that name.
std::size_t lineNaming(std::string_view text, const std::set<std::string>& keys) {
    for (const std::string& key : keys) {
        const std::string field = base::lowerCase(key);
        const bool mayHaveField = key.contains('_') && text.contains(field);
        if (!mayHaveField && !text.contains(key)) continue;

        std::size_t number = 0;
        for (const std::string_view whole : base::split(text, '\n')) {
            const std::string_view line = base::trimmed(whole);
            ++number;
            if (isCommentLine(line)) continue;
            const bool hasField = mayHaveField && (line.starts_with(field + ": ") ||
                                                   line.contains("settings." + field));
            if (hasField || hasWord(line, key)) return number;
        }
    }
    return 0;
}

} // namespace

SharedKeys::SharedKeys(const Graph& graph) : graph_(graph) {
    std::map<ObjectId, std::set<ObjectId>> behind;
    for (const Edge& edge : graph.edges)
        if (edge.type == EdgeType::Selects) behind[edge.from].insert(edge.to);

    std::map<std::pair<ObjectId, ObjectId>, std::set<std::string>> keysOfService;
    for (const Edge& edge : graph.edges) {
        const Node* source = edge.sharedKey.empty() ? nullptr : graph.find(edge.sharedSource);
        if (!source) continue;

        const auto [keys, isNew] = keysOfService.try_emplace({source->id, edge.to});
        if (isNew) keys->second = keysWithHost(*source, edge.to.name);
        keys->second.insert(edge.sharedKey);

        const ObjectId target = behind[edge.to].size() == 1 ? *behind[edge.to].begin() : edge.to;
        Guess& guess = guesses_[edge.from][target];
        guess = {edge.sharedKey, std::move(guess.spellings), source->id,
                 isKnownStore(*graph.find(target))};
        guess.spellings.insert(keys->second.begin(), keys->second.end());
        spellings_[target].insert(keys->second.begin(), keys->second.end());
    }
}

std::string SharedKeys::keyOf(const ObjectId& caller, const ObjectId& target) const {
    const auto own = guesses_.find(caller);
    if (own == guesses_.end() || !own->second.contains(target)) return {};
    return own->second.at(target).key;
}

bool SharedKeys::leadsElsewhere(const FoundCall& find) const {
    const auto own = guesses_.find(find.from);
    return own != guesses_.end() && std::ranges::any_of(own->second, [&](const auto& guess) {
               return guess.first != find.to && guess.second.spellings.contains(find.key);
           });
}

std::vector<FoundCall> SharedKeys::callsIn(std::string_view text, const FoundCall& file) {
    std::vector<FoundCall> calls;
    if (!guesses_.contains(file.from)) return calls;

    for (const auto& [target, guess] : guesses_.at(file.from))
        if (const std::size_t line = lineNaming(text, guess.spellings); line != 0) {
            calls.push_back({file.from, target, file.file, line, guess.key, true});
            readSources_.insert(guess.source);
            if (file.file.ends_with(".js") || file.file.ends_with(".ts"))
                namedInJavaScript_.insert(target);
        }
    return calls;
}

void SharedKeys::readCommonCode(std::string_view text, const FoundCall& file) {
    for (const auto& [target, keys] : spellings_)
        if (const std::size_t line = inCommonCode_.contains(target) ? 0 : lineNaming(text, keys);
            line != 0)
            inCommonCode_[target] = {.to = target, .file = file.file, .line = line};
}

// A program in JavaScript reads its variables itself, so it would name the key as others do.
bool SharedKeys::isCopiedLibrary(const FoundCall& find) const {
    return find.file.ends_with("/package.json") && !find.key.empty() &&
           namedInJavaScript_.contains(find.to) && !inCommonCode_.contains(find.to);
}

std::vector<FoundCall> SharedKeys::callsOfCommonCode(const WorkloadNames& names) const {
    const auto hasList = [&](const ObjectId& id) { return haveLists_.contains(id); };
    std::vector<FoundCall> calls;
    for (const auto& [caller, own] : guesses_) {
        const bool hasOwnList =
            hasList(caller) || std::ranges::any_of(names.twinsOf(caller), hasList);

        for (const auto& [target, guess] : own) {
            const auto named = inCommonCode_.find(target);
            if (!guess.isOfStore || named == inCommonCode_.end()) continue;

            const std::string_view product = productOf(*graph_.find(target));
            const bool lacksClient =
                hasOwnList && !product.empty() && !commonClients_.contains(product);
            const bool isLeftOutByCompose =
                areInCompose_.contains(caller) && used_.contains(target);
            if (!lacksClient && !isLeftOutByCompose && !runsInBrowser(*graph_.find(caller)))
                calls.push_back(
                    {caller, target, named->second.file, named->second.line, guess.key});
        }
    }
    return calls;
}

// Where programs name the keys that they read, one that none names is of no use. A framework may
// read that of a store for them.
bool SharedKeys::isDecided(const ObjectId& target, const Guess& guess) const {
    if (used_.contains(target)) return true;
    return guess.isOfStore ? inCommonCode_.contains(target)
                           : readSources_.contains(guess.source) && !inCommonCode_.contains(target);
}

std::vector<FoundCall> SharedKeys::decidedKeys() const {
    std::map<std::string, ObjectId> targets;
    for (const auto& [caller, own] : guesses_)
        for (const auto& [target, guess] : own)
            if (isDecided(target, guess)) targets.emplace(guess.key, target);

    std::vector<FoundCall> keys;
    for (const auto& [key, target] : targets) keys.push_back({.to = target, .key = key});
    return keys;
}

} // namespace maqueta::application
