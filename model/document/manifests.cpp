#include "document/manifests.h"

#include "manifest/as_manifest.h"

namespace maqueta::document {

manifest::Originals originalsOf(const history::History& history) {
    manifest::Originals originals;
    const std::vector<const history::Act*> path = history.journal().path();
    for (std::size_t i = 0; i < history.actsDone(); ++i)
        // Files that were applied at this very moment have not reached the store yet.
        if (path[i]->at < history.now() ||
            !std::holds_alternative<cluster::ApplyObjects>(path[i]->what))
            originals.add(path[i]->what);
    return originals;
}

manifest::ClusterYaml manifestsOf(const history::History& history) {
    return manifest::yamlToApply(history.world().storeRoot(), originalsOf(history));
}

std::string originalText(const api::Object& object, const history::History& history) {
    const base::Json now = manifest::asManifest(object);
    const manifest::Originals originals = originalsOf(history);
    const manifest::Original* original = originals.find(now);
    return original ? original->textOf(now) : std::string();
}

} // namespace maqueta::document
