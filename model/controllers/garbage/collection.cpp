#include "controllers/garbage/collection.h"

#include "controllers/loop/requests.h"

namespace maqueta::controllers {

Collection::Collection(api::Kind builtIn, Text inNamespace)
    : kind(builtIn)
    , ns(std::move(inNamespace))
    , resource(std::string(api::info(kind).plural) + "." + std::string(api::info(kind).group)) {}

// Objects are found by group and kind, so a definition that serves no version is emptied, too.
Collection::Collection(const api::CustomKind& custom, Text inNamespace)
    : ns(std::move(inNamespace))
    , apiVersion(custom.group + "/" + (custom.versions.empty() ? "v1" : custom.versions.front()))
    , kindName(custom.kind)
    , resource(custom.plural + "." + custom.group) {}

Outcome deleteCollection(Sync& sync, const Collection& collection,
                         std::vector<api::Versioned>& left, std::string& failure) {
    const auto ask = [&](api::Verb verb) {
        const Answer* answer = sync.ask([&] {
            const RequestDraft request = getRequest(collection.kind, collection.ns, {});
            request->verb = verb;
            request->remove.propagation = api::Propagation::Background;
            return withCustomKind(request, collection.apiVersion, collection.kindName);
        });
        if (answer && !answer->ok() && failure.empty()) failure = answer->failure.message.str();
        return answer;
    };
    const Answer* list = ask(api::Verb::DeleteCollection) ? ask(api::Verb::List) : nullptr;
    if (!list) return Outcome::Waiting;
    left.insert(left.end(), list->items.begin(), list->items.end());
    api::forEach(list->table, collection.kind, collection.ns,
                 [&](const api::Versioned& object) { left.push_back(object); });
    return Outcome::Done;
}

} // namespace maqueta::controllers
