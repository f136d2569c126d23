#include "manifest/merging.h"

#include "acts/edit_summary.h"
#include "api/codec/parts.h"
#include "api/custom/writes.h"
#include "api/registry/registry.h"
#include "api/view/manifests.h"
#include "base/bytes/base64.h"
#include "base/utf8.h"
#include "kubectl/kubectl_apply.h"
#include "manifest/as_manifest.h"
#include "yaml/edit_yaml.h"

namespace maqueta::manifest {
namespace {

using api::codec::at;
using base::Json;

Json mergedValue(Json written, const Json& before, const Json& after);

// Items that only the file has, such as volumes of a type that the server drops, keep their places.
Json mergedList(const Json& written, const Json& before, const Json& after) {
    const auto stored = pairedItems(before, written); // index in `written` -> in `before`
    std::map<std::size_t, std::size_t> places;        // the reverse
    for (const auto& [place, old] : stored) places[old] = place;

    Json out = Json::array();
    std::size_t next = 0;
    const auto keepUnstored = [&](std::size_t atLeastUpTo) {
        for (; next < written.size() && (next < atLeastUpTo || !stored.contains(next)); ++next)
            if (!stored.contains(next)) out.push_back(written[next]);
    };
    const auto olds = pairedItems(before, after);
    for (std::size_t i = 0; i < after.size(); ++i) {
        const auto old = olds.find(i);
        const auto place = old == olds.end() ? places.end() : places.find(old->second);
        keepUnstored(place == places.end() ? 0 : place->second);
        if (place != places.end()) {
            out.push_back(mergedValue(written[place->second], before[old->second], after[i]));
            next = place->second + 1;
        } else if (old == olds.end() || before[old->second] != after[i]) {
            out.push_back(after[i]);
        }
    }
    keepUnstored(written.size());
    return out;
}

Json mergedMap(Json written, const Json& before, const Json& after) {
    for (const auto& [key, old] : before.items()) {
        if (after.contains(key) || !written.contains(key)) continue;
        const bool lists = old.is_array() && written[key].is_array();
        written[key] = lists ? mergedList(written[key], old, Json::array()) : Json();
        if (written[key].empty()) written.erase(key);
    }
    for (const auto& [key, value] : after.items())
        if (const Json& old = at(before, key); old != value)
            written[key] = mergedValue(at(written, key), old, value);
    return written;
}

Json mergedValue(Json written, const Json& before, const Json& after) {
    if (before == after) return written;
    const Json none(after.type());
    const Json& old = before.is_null() ? none : before;
    if (written.is_null() && after.is_object()) written = none; // The server has filled it in.
    if (!after.is_structured() || written.type() != after.type() || old.type() != after.type())
        return after;
    return after.is_array() ? mergedList(written, old, after)
                            : mergedMap(std::move(written), old, after);
}

// The API server moves a Secret's stringData into its data.
void restoreStringData(Json& secret, const Json& written) {
    if (at(secret, "kind") != "Secret" || !written.contains("stringData") ||
        !at(secret, "data").is_object())
        return;
    for (const Json data = secret["data"]; const auto& [key, value] : data.items()) {
        const auto text = base::decodeBase64(api::codec::textAt(data, key).view());
        const bool encoded =
            at(written, "data").contains(key) && !written["stringData"].contains(key);
        if (encoded || !text || base::invalidUtf8At(*text) != text->npos) continue;
        secret["stringData"][key] = *text;
        secret["data"].erase(key);
    }
    if (secret["data"].empty()) secret.erase("data");
}

Json itemsInEffect(const Json& before, const Json& edited, const Json& live) {
    Json out = Json::array();
    const auto olds = pairedItems(before, edited);
    for (std::size_t i = 0; i < edited.size(); ++i) {
        const auto old = olds.find(i);
        Json item =
            changesInEffect(old == olds.end() ? Json() : before[old->second], edited[i], live[i]);
        if (!item.is_null()) out.push_back(std::move(item));
    }
    return out;
}

// Counts each value under its path. The path has no indexes, because items move.
void countValues(const std::string& path, const Json& json, int sign,
                 std::map<std::pair<std::string, Json>, int>& counts) {
    if (!json.is_structured()) {
        counts[{path, json}] += sign;
        return;
    }
    for (const auto& [key, value] : json.items())
        countValues(json.is_array() ? path : std::string(path).append("/").append(key), value, sign,
                    counts);
}

} // namespace

Json storedForm(const Json& written, const store::Root& cluster, api::Version version) {
    Json asked = cluster::withLastApplied(cluster::withoutServersFields(written));
    const cluster::EditedObject key = cluster::objectOf(written);
    const api::Kind kind = api::kindOf(written);
    if (!key.ns.empty()) asked["metadata"]["namespace"] = key.ns;
    sim::Rng rng(1);
    api::RequestContext context;
    context.rng = &rng;
    context.ns = key.ns;
    context.version = version;
    context.fieldValidation = api::FieldValidation::Ignore; // It has been accepted already.
    if (kind == api::Kind::Other)
        api::custom::describeKind(context, cluster.table, api::codec::textAt(written, "apiVersion"),
                                  key.kind);
    if (const api::Outcome made = api::prepareCreate(context, kind, asked))
        return asManifest(*made.object());
    // A real cluster may have accepted what this server refuses.
    const auto kept = api::readKept(asked);
    return kept ? asManifest(**kept) : Json();
}

Json withChanges(const Json& written, Json before, Json after) {
    for (Json* each : {&before, &after}) {
        restoreStringData(*each, written);
        // No object changes its namespace, and a file may leave it to whoever applies it.
        if (at(*each, "metadata").is_object()) (*each)["metadata"].erase("namespace");
    }
    return mergedValue(written, before, after);
}

bool losesChanges(const Json& before, const Json& changed, const Json& result) {
    std::map<std::pair<std::string, Json>, int> added, kept;
    countValues({}, changed, 1, added);
    countValues({}, result, 1, kept);
    countValues({}, before, -1, added);
    return std::ranges::any_of(
        added, [&](const auto& each) { return each.second > 0 && !kept.contains(each.first); });
}

Json changesInEffect(const Json& before, const Json& edited, const Json& live) {
    if (edited == before || edited == live) return edited;
    const Json none(edited.type());
    const Json& old = before.is_null() ? none : before;
    if (!edited.is_structured() || live.type() != edited.type() || old.type() != edited.type())
        return before;
    if (edited.is_array())
        return edited.size() == live.size() ? itemsInEffect(old, edited, live) : before;
    Json out = Json::object();
    for (const Json* side : {&old, &edited})
        for (const auto& [key, unused] : side->items())
            if (Json value = changesInEffect(at(old, key), at(edited, key), at(live, key));
                !value.is_null())
                out[key] = std::move(value);
    return out.empty() && before.is_null() ? before : out;
}

} // namespace maqueta::manifest
