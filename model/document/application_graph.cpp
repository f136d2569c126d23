#include "document/application_graph.h"

#include "api/view/cluster_view.h"
#include "api/view/manifests.h"
#include "application/figure/found_calls.h"
#include "application/graph_maker.h"
#include "base/strings.h"
#include "document/manifests.h"

#include <span>

namespace maqueta::document {
namespace {

using Applies = std::vector<const cluster::ApplyObjects*>;

Applies appliesOf(const history::History& history) {
    Applies applies;
    const std::vector<const history::Act*> path = history.journal().path();
    for (const history::Act* act : std::span(path).first(history.actsDone()))
        if (const auto* apply = std::get_if<cluster::ApplyObjects>(&act->what))
            applies.push_back(apply);
    return applies;
}

// Nothing has happened but that manifests were applied for a drawing, with their workers and
// images.
bool onlyTriesOut(const history::History& history) {
    const auto belongsToIt = [](const history::Act* act) {
        const auto* apply = std::get_if<cluster::ApplyObjects>(&act->what);
        const auto* image = std::get_if<cluster::PublishImage>(&act->what);
        if (apply) return apply->forDrawing;
        return image ? image->onlyOnNodes : std::holds_alternative<cluster::AddMachine>(act->what);
    };
    const std::vector<const history::Act*> path = history.journal().path();
    return !appliesOf(history).empty() &&
           std::ranges::all_of(std::span(path).first(history.actsDone()), belongsToIt);
}

// The objects of the files that nobody has taken back. A Job may have deleted itself since.
std::vector<base::Json> stillWantedOf(const Applies& applies, const manifest::Originals& originals,
                                      const api::ClusterView& cluster) {
    const auto isStillWanted = [&](const base::Json& object) {
        const manifest::Original* original = originals.find(object);
        const std::string ns = api::idOf(object).ns;
        return original && original->object == &object && !original->deleted &&
               !original->renamed && !original->requested &&
               (ns.empty() || cluster.get(api::Kind::Namespace, "", ns));
    };

    std::map<api::ObjectId, const base::Json*> latest;
    for (const cluster::ApplyObjects* apply : applies) {
        for (const base::Json& object : apply->unapplied)
            if (namesObject(object)) latest[api::idOf(object)] = &object;
        for (const base::Json& object : apply->objects) {
            if (!namesObject(object)) continue;
            latest.erase(api::idOf(object));
            if (isStillWanted(object)) latest[api::idOf(object)] = &object;
        }
    }

    std::vector<base::Json> wanted;
    for (const auto& [id, object] : latest) wanted.push_back(*object);
    return wanted;
}

void dropStandIns(const Applies& applies, application::Graph& graph) {
    std::set<std::string> standIns;
    for (const cluster::ApplyObjects* apply : applies) {
        for (const base::Json& object : apply->objects)
            if (!standIns.empty() && namesObject(object)) standIns.erase(api::idOf(object).text());
        standIns.insert(apply->standIns.begin(), apply->standIns.end());
    }

    const auto isStandIn = [&](const api::ObjectId& id) { return standIns.contains(id.text()); };
    graph.remove([&](const application::Node& node) { return isStandIn(node.id); });
    std::erase_if(graph.others, [&](const application::Node& node) { return isStandIn(node.id); });
    std::erase_if(graph.leftOut, isStandIn);
}

// An autoscaler writes the replicas of its workload, and a Job may write a Secret.
void separateWhatWasAsked(const manifest::Originals& originals, application::Graph& graph) {
    for (application::Node& node : graph.nodes) {
        if (node.id.kind == "Secret" && originals.isUnasked(*node.manifest)) node.generated = true;

        const manifest::Original* original = originals.about(*node.manifest);
        if (original && node.as<application::Workload>())
            node.manifest = std::make_shared<const base::Json>(original->asAsked(*node.manifest));
    }
}

} // namespace

bool namesObject(const base::Json& manifest) {
    const api::Located object{manifest};
    return !object.text("apiVersion").empty() && !object.text("kind").empty() &&
           !object.text("metadata.name").empty();
}

std::shared_ptr<const application::Graph> applicationGraphOf(const history::History& history,
                                                             const cluster::PictureScope& scope) {
    const store::Root cluster = history.world().storeRoot();
    const Applies applies = appliesOf(history);
    const manifest::Originals originals = originalsOf(history);

    application::GraphMaker maker(stillWantedOf(applies, originals, api::ClusterView(cluster)));
    application::Graph graph = *maker.make(cluster, scope);
    dropStandIns(applies, graph);
    separateWhatWasAsked(originals, graph);
    graph.isDesign = onlyTriesOut(history);
    for (const cluster::ApplyObjects* apply : applies)
        std::ranges::move(application::foundCallsFromJson(apply->foundCalls, graph),
                          std::back_inserter(graph.foundCalls));
    return std::make_shared<const application::Graph>(std::move(graph));
}

std::string appliedNamesOf(const history::History& history) {
    std::set<std::string> names;
    for (const cluster::ApplyObjects* apply : appliesOf(history))
        if (!apply->title.empty()) names.insert(apply->title);
    return base::joined(names, ", ");
}

} // namespace maqueta::document
