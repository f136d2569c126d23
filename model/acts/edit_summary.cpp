#include "acts/edit_summary.h"

#include "api/codec/parts.h"
#include "api/kind.h"

#include <algorithm>
#include <set>

namespace maqueta::cluster {
namespace {

using api::codec::at;
using api::codec::textAt;
using base::Json;

// Parent fields that a person would leave out when naming a field.
bool leadsToFields(std::string_view name) {
    return name == "metadata" || name == "spec" || name == "template" || name == "jobTemplate" ||
           name == "containers";
}

void addChangedFields(const Json& before, const Json& after, std::set<std::string>& names) {
    for (const Json* side : {&before, &after}) {
        if (!side->is_object()) continue;
        for (const auto& member : side->items()) {
            const Json& old = at(before, member.key().c_str());
            const Json& now = at(after, member.key().c_str());
            if (old == now || member.key() == "namespace") continue;
            const bool lists = old.is_array() && now.is_array();
            if (!leadsToFields(member.key()) || (lists && old.size() != now.size()))
                names.insert(base::excerpt(member.key()));
            else if (lists)
                for (std::size_t i = 0; i < old.size(); ++i)
                    addChangedFields(old[i], now[i], names);
            else if (side == &after || now.is_null())
                addChangedFields(old, now, names);
        }
    }
}

std::string titleOfEdited(const EditedObject& object) {
    return object.kind + ' ' + (object.ns.empty() ? object.name : object.ns + '/' + object.name);
}

base::Sentence changeSentence(const ObjectEdit& edit) {
    std::set<std::string> names;
    addChangedFields(edit.before, edit.after, names);
    if (names.empty() || names.size() > 2)
        return {MAQUETA_TEXT("Interventions", "change {object}")};
    return {names.size() == 1
                ? MAQUETA_TEXT("Interventions", "change the {field} of {object}")
                : MAQUETA_TEXT("Interventions", "change the {field} and the {other} of {object}"),
            {{"field", *names.begin()}, {"other", *names.rbegin()}}};
}

base::Sentence sentenceWithoutObject(const EditObjects& act) {
    const ObjectEdit& first = mainEditOf(act);
    const base::SentenceFields more{{"count", std::to_string(act.edits.size() - 1)}};
    const bool alone = act.edits.size() == 1;
    if (first.before.is_null())
        return {alone ? MAQUETA_TEXT("Interventions", "create {object}")
                      : MAQUETA_TEXT("Interventions", "create {object}, and {count} more"),
                more};
    if (first.after.is_null())
        return {alone ? MAQUETA_TEXT("Interventions", "delete {object}")
                      : MAQUETA_TEXT("Interventions", "delete {object}, and {count} more"),
                more};
    if (alone) return changeSentence(first);
    return {MAQUETA_TEXT("Interventions", "change {object}, and {count} more"), more};
}

} // namespace

EditedObject objectOf(const Json& manifest) {
    const std::string version = textAt(manifest, "apiVersion").str();
    EditedObject out{.kind = textAt(manifest, "kind").str(),
                     .ns = textAt(manifest, "metadata", "namespace").str(),
                     .name = textAt(manifest, "metadata", "name").str()};
    const api::Kind kind = api::findKind(version, out.kind);
    if (kind == api::Kind::Other)
        out.group = version.substr(0, version.find('/'));
    else if (!api::info(kind).namespaced)
        out.ns.clear();
    else if (out.ns.empty())
        out.ns = "default";
    return out;
}

EditedObject objectOf(const ObjectEdit& edit) {
    return objectOf(edit.before.is_null() ? edit.after : edit.before);
}

std::string changedIdentity(const ObjectEdit& edit) {
    if (edit.before.is_null() || edit.after.is_null()) return {};
    const EditedObject before = objectOf(edit.before);
    const EditedObject after = objectOf(edit.after);
    if (at(edit.before, "apiVersion") != at(edit.after, "apiVersion")) return "/apiVersion";
    if (before.kind != after.kind) return "/kind";
    if (before.name != after.name) return "/metadata/name";
    const bool named = !textAt(edit.after, "metadata", "namespace").empty();
    const bool stays = before.ns == after.ns || (before.ns.empty() && after.ns == "default");
    return named && !stays ? "/metadata/namespace" : "";
}

std::vector<Renamed> renamedIn(const EditObjects& act) {
    std::vector<EditedObject> created;
    for (const ObjectEdit& edit : act.edits)
        if (edit.before.is_null()) created.push_back(objectOf(edit));
    std::vector<Renamed> out;
    for (const ObjectEdit& edit : act.edits) {
        if (!edit.after.is_null()) continue;
        const EditedObject from = objectOf(edit);
        const auto to = std::ranges::find_if(created, [&](const EditedObject& one) {
            return one.kind == from.kind && one.ns == from.ns && one.group == from.group;
        });
        if (to == created.end()) continue;
        if (to->name != from.name) out.push_back({from, to->name});
        created.erase(to);
    }
    return out;
}

const ObjectEdit& mainEditOf(const EditObjects& act) {
    for (const ObjectEdit& edit : act.edits) {
        const std::string kind = objectOf(edit).kind;
        if (!edit.before.is_null() ||
            (kind != "CustomResourceDefinition" && kind != "GatewayClass"))
            return edit;
    }
    return act.edits.back();
}

base::Sentence editSentence(const EditObjects& act) {
    if (act.edits.empty()) return {MAQUETA_TEXT("Interventions", "change nothing")};
    if (const std::vector<Renamed> renamed = renamedIn(act); !renamed.empty())
        return {MAQUETA_TEXT("Interventions", "rename {object} to {name}"),
                {{"object", titleOfEdited(renamed.front().from)}, {"name", renamed.front().to}}};
    // An object whose field cannot be changed is deleted and created again.
    const bool again = act.edits.size() > 1 && act.edits[0].after.is_null() &&
                       objectOf(act.edits[0]) == objectOf(act.edits[1]);
    base::Sentence sentence = again ? changeSentence({act.edits[0].before, act.edits[1].after})
                                    : sentenceWithoutObject(act);
    sentence.fields.emplace_back("object", titleOfEdited(objectOf(mainEditOf(act))));
    return sentence;
}

} // namespace maqueta::cluster
