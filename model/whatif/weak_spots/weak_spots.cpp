#include "whatif/weak_spots/weak_spots.h"

#include "api/import_marks.h"
#include "application/wiring/trees.h"
#include "base/strings.h"
#include "yaml/write_yaml.h"

#include <algorithm>
#include <map>

namespace maqueta::whatif {
namespace {

// Applies an edit's changes to `into`. A removed field becomes null, because `kubectl apply`
// otherwise removes only what an earlier `kubectl apply` has set.
void carryOver(base::Json& into, const base::Json& before, const base::Json& after) {
    if (before == after) return;
    if (into.is_object() && before.is_object() && after.is_object()) {
        for (const auto& [key, value] : before.items())
            if (!after.contains(key)) into[key] = nullptr;
        for (const auto& [key, value] : after.items())
            carryOver(into[key], before.value(key, base::Json()), value);
    } else {
        into = after;
    }
}

// An import marks the objects that it has made up, and some tools keep a copy of the whole object.
// `kubectl apply` leaves such a copy where it is.
void removeToolsNotes(base::Json& manifest) {
    using namespace application::wiring;
    if (!treeAt(manifest, "metadata.annotations").is_object()) return;
    base::Json& notes = fieldAt(manifest, "metadata.annotations");
    std::erase_if(notes.get_ref<base::Json::object_t&>(), [](const auto& note) {
        const std::string_view name = note.first;
        return name == api::assumedMark || name == api::backedOffMark ||
               name.ends_with("/applied") || name.ends_with("/original") ||
               base::contains(name, "last-applied");
    });
    if (notes.empty()) manifest["metadata"].erase("annotations");
}

std::string commentOf(const WeakSpot& spot, const Remedy& remedy) {
    std::string comment;
    for (std::string line :
         {spot.workload.text() + ": " + spot.weakness.text() + "; " + spot.cost.text() + ".",
          remedy.title.text() + ". " + remedy.caveat.text()}) {
        // A name of a dump must not be able to end the comment.
        std::ranges::replace_if(
            line, [](char c) { return c < ' ' || c > '~'; }, ' ');
        comment += "# " + line.substr(0, line.find_last_not_of(' ') + 1) + '\n';
    }
    return comment;
}

} // namespace

std::string_view text(WeakSpot::Kind kind) {
    constexpr std::string_view names[] = {"disk",       "no-owner", "not-replaced",
                                          "single-pod", "one-node", "one-zone",
                                          "no-room",    "budget",   "no-requests"};
    return names[static_cast<std::size_t>(kind)];
}

std::vector<std::string> nodesHit(const WeakSpot& spot, const Answer& answer) {
    const auto isIts = [&](const auto& row) { return row.workload == spot.workload; };
    std::vector<std::string> nodes;
    if (spot.harm == WeakSpot::Harm::BlocksDrain) {
        for (const Blocked& blocked : answer.blocked)
            if (isIts(blocked) && !base::isAmong(blocked.node, nodes))
                nodes.push_back(blocked.node);
    } else if (answer.question == spot.question) {
        nodes = spot.nodes;
    } else if (spot.harm == WeakSpot::Harm::LacksPods) {
        if (std::ranges::any_of(answer.unplaced, isIts)) nodes = spot.nodes;
    } else if (spot.harm != WeakSpot::Harm::Evicted) {
        if (const auto down = std::ranges::find_if(answer.down, isIts); down != answer.down.end())
            nodes = down->nodes;
    }
    return nodes;
}

std::string remediesAsYaml(const std::vector<WeakSpot>& spots) {
    using application::wiring::textAt;
    struct Document {
        std::string comments;
        base::Json manifest;
    };
    std::vector<Document> documents;
    std::map<Workload, std::size_t> places;
    std::string yaml;
    for (const WeakSpot& spot : spots) {
        if (!spot.remedy) continue;
        const auto* edit = std::get_if<Edit>(&spot.remedy->changes.back());
        if (!edit) {
            yaml += commentOf(spot, *spot.remedy);
            continue;
        }
        for (const cluster::ObjectEdit& each : edit->edit.edits) {
            const Workload id{textAt(each.after, "kind"), textAt(each.after, "metadata.namespace"),
                              textAt(each.after, "metadata.name")};
            const auto [place, first] = places.try_emplace(id, documents.size());
            if (first) documents.push_back({"", each.before});
            Document& document = documents[place->second];
            document.comments += commentOf(spot, *spot.remedy);
            carryOver(document.manifest, each.before, each.after);
        }
    }
    for (Document& document : documents) {
        removeToolsNotes(document.manifest);
        yaml += (yaml.empty() ? "" : "---\n") + document.comments +
                manifest::writeManifest(document.manifest);
    }
    return yaml;
}

} // namespace maqueta::whatif
