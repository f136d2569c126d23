#include "document/manifests.h"

#include "history/save_point.h"
#include "manifest/as_manifest.h"

#include <span>

namespace maqueta::document {

manifest::Originals originalsOf(const history::History& history,
                                const std::set<std::uint64_t>& ignoredActs) {
    manifest::Originals originals(history.world().configuration().version());
    if (const history::SavePoint* begin = history.journal().begin(); begin && begin->state.imported)
        originals.expectOthers();
    const std::vector<const history::Act*> path = history.journal().path();
    for (const history::Act* act : std::span(path).first(history.actsDone())) {
        // Files that were applied at this very moment have not reached the store yet.
        const bool underWay =
            act->at >= history.now() && std::holds_alternative<cluster::ApplyObjects>(act->what);
        if (!underWay && !ignoredActs.contains(act->number)) originals.add(act->what, act->number);
    }
    return originals;
}

manifest::ClusterYaml manifestsOf(const history::History& history) {
    return manifest::yamlToApply(history.world().storeRoot(), originalsOf(history));
}

std::string originalText(const api::Object& object, const history::History& history) {
    const base::Json now = manifest::asManifest(object);
    const manifest::Originals originals = originalsOf(history);
    const manifest::Original* original = originals.find(now);
    return original ? original->textOf(now, history.world().storeRoot()) : std::string();
}

} // namespace maqueta::document
