#include "application/remedy.h"

#include "base/strings.h"
#include "base/utf8.h"

namespace maqueta::application {
namespace {

using base::Json;
using Cause = cluster::Trouble::Cause;

// An edit sends only what differs, so a Node, which no graph has, needs no more than its name.
Json manifestOf(const ObjectId& id, const Graph& graph) {
    if (id.kind == "Node")
        return {{"apiVersion", "v1"}, {"kind", "Node"}, {"metadata", {{"name", id.name}}}};

    const Node* node = graph.find(id);
    return node && node->manifest ? *node->manifest : Json();
}

void applyChange(const cluster::FieldChange& change, Json& manifest) {
    const Json::json_pointer pointer(change.field.pointer);
    if (!change.value.is_null())
        manifest[pointer] = change.value;
    else if (manifest.contains(pointer))
        manifest[pointer.parent_pointer()].erase(pointer.back());
}

// Kubernetes lets nobody change the pods of a Job, and little of a pod.
bool mustBeReplaced(const cluster::Field& field) {
    if (field.object.kind == "Job") return true;
    return field.object.kind == "Pod" && field.pointer.starts_with("/spec/") &&
           !field.pointer.ends_with("/image");
}

std::string inBrief(const Json& value) {
    constexpr std::size_t longest = 28;
    const std::string text = base::replaced(
        value.is_string() ? value.get<std::string>() : base::jsonText(value), "\n", " ");
    return text.size() > longest ? std::string(base::utf8Prefix(text, longest)) + "…" : text;
}

std::string firstChangeOf(const cluster::EditObjects& act) {
    const bool replaces = act.edits.size() > 1 && act.edits[0].after.is_null();
    const Json &before = act.edits[0].before, &after = act.edits[replaces ? 1 : 0].after;
    const Json patch = Json::diff(before, after);
    if (before.is_null() || patch.empty()) return {};

    // An item of a list goes by the name of the list.
    const Json::json_pointer pointer(patch[0]["path"].get<std::string>());
    const bool isItem = pointer.back() == "-" || base::wholeNumber(pointer.back());
    const std::string key = (isItem ? pointer.parent_pointer() : pointer).back() + ": ";
    if (patch[0]["op"] == "add") return "+ " + key + inBrief(patch[0]["value"]);
    if (patch[0]["op"] == "remove") return "− " + key + inBrief(before[pointer]);
    return key + inBrief(before[pointer]) + " → " + inBrief(patch[0]["value"]);
}

bool isProblemOf(const cluster::Diagnosis& diagnosis, const Problem& problem) {
    using enum Problem::Kind;
    constexpr std::pair<Problem::Kind, Cause> same[] = {{Data, Cause::Data},
                                                        {Claim, Cause::NoClaim},
                                                        {Quota, Cause::Quota},
                                                        {Selector, Cause::Selector},
                                                        {Port, Cause::TargetPort}};
    return problem.object == diagnosis.object && std::ranges::any_of(same, [&](const auto& pair) {
               return problem.kind == pair.first && diagnosis.cause.has(pair.second);
           });
}

} // namespace

cluster::EditObjects editsOf(const std::vector<cluster::FieldChange>& changes, const Graph& graph) {
    cluster::EditObjects act;
    for (std::size_t i = 0; i < changes.size(); ++i) {
        const cluster::Field& field = changes[i].field;
        if (i == 0 || field.object != changes[i - 1].field.object) {
            const Json before = manifestOf(field.object, graph);
            if (before.is_null()) return {};

            if (mustBeReplaced(field)) act.edits.push_back({before, nullptr});
            act.edits.push_back({mustBeReplaced(field) ? Json() : before, before});
        }
        applyChange(changes[i], act.edits.back().after);
    }
    return act;
}

std::optional<OfferedRemedy> remedyOf(const cluster::Diagnosis& diagnosis, const Graph& graph) {
    if (diagnosis.action) return OfferedRemedy{diagnosis.label, {}, *diagnosis.action};
    if (cluster::EditObjects act = editsOf(diagnosis.changes, graph); !act.edits.empty())
        return OfferedRemedy{diagnosis.label, firstChangeOf(act), act};

    for (const Problem& problem : graph.problems)
        if (problem.remedy && isProblemOf(diagnosis, problem))
            return OfferedRemedy{problem.remedy->label, firstChangeOf(problem.remedy->act),
                                 problem.remedy->act};
    return {};
}

} // namespace maqueta::application
