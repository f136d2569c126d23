#include "application/finding/remedies.h"

#include "application/editing/new_object.h"
#include "application/wiring/wire.h"

#include <algorithm>
#include <numeric>

namespace maqueta::application::finding {

bool isMisspelling(std::string_view name, std::string_view nearest) {
    const auto stem = [](std::string_view text) {
        if (text.size() > 2 && text[text.size() - 2] == '-') text.remove_suffix(1);
        return base::trimmed(text, "0123456789");
    };
    if (nearest.empty() || stem(name) == stem(nearest)) return false;

    // "shop-rag-service" and "shop-ad-service" differ in few letters, but in most of one word.
    const auto words = base::split(name, '-'), others = base::split(nearest, '-');
    return words.size() != others.size() ||
           std::ranges::equal(words, others, [](std::string_view word, std::string_view other) {
               return 2 * base::editDistance(word, other) <=
                      std::max({word.size(), other.size(), std::size_t{2}});
           });
}

Problem missing(Problem::Kind kind, const ObjectId& object, const ObjectId& target) {
    const std::string name = target.ns == object.ns ? target.name : target.name + '.' + target.ns;
    const base::SentenceFields fields{
        {"ownKind", object.kind}, {"own", object.name}, {"kind", target.kind}, {"name", name}};
    Problem problem{kind, object, target, 0, base::verbatim(name)};
    problem.details = {
        target.kind == "PersistentVolumeClaim"
            ? base::Sentence{MAQUETA_TEXT("Application", "No claim has this name.")}
            : base::Sentence{MAQUETA_TEXT("Application", "No {kind} has this name."), fields}};
    problem.message = {
        MAQUETA_TEXT("Application", "{ownKind} {own} names {kind} {name}, which does not exist."),
        fields};
    return problem;
}

Findings::RemedyMaker editing(base::Sentence label, const Entry& entry,
                              std::function<void(base::Json&)> change) {
    return [words = std::move(label), before = entry.node.manifest,
            edit = std::move(change)](const Graph&) {
        base::Json after = *before;
        edit(after);
        return Remedy{words, {{{*before, std::move(after)}}}};
    };
}

Findings::RemedyMaker writing(base::Sentence label, const Entry& entry, const std::string& pointer,
                              base::Json value) {
    return editing(std::move(label), entry,
                   [pointer, written = std::move(value)](base::Json& tree) {
                       tree[base::Json::json_pointer(pointer)] = written;
                   });
}

Findings::RemedyMaker wiringUp(base::Sentence label, const ObjectId& from, const ObjectId& to) {
    return [words = std::move(label), from, to](const Graph& graph) -> std::optional<Remedy> {
        Wire written = wire(graph, from, to);
        if (!written) return std::nullopt;
        return Remedy{words, std::move(written.act)};
    };
}

Findings::RemedyMaker creating(const ObjectId& id, std::function<void(base::Json&)> change) {
    return [id, complete = std::move(change)](const Graph& graph) -> std::optional<Remedy> {
        cluster::EditObjects act = newObject(id.kind, id.ns, graph, id.name);
        if (act.edits.empty()) return std::nullopt;
        if (complete) complete(act.edits.front().after);
        addDefinitions(act, graph);
        if (id.kind == "PersistentVolumeClaim")
            return Remedy{{MAQUETA_TEXT("Application", "Create the claim")}, std::move(act)};
        return Remedy{{MAQUETA_TEXT("Application", "Create the {kind}"), {{"kind", id.kind}}},
                      std::move(act)};
    };
}

base::Sentence pointItAt(const std::string& name) {
    return {MAQUETA_TEXT("Application", "Point it at {name}"), {{"name", name}}};
}

base::Sentence usePort(const std::string& port) {
    return {MAQUETA_TEXT("Application", "Use port {port}"), {{"port", port}}};
}

} // namespace maqueta::application::finding
