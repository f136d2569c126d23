#include "app/session/questions.h"

#include "app/picture/design.h"
#include "app/picture/film.h"
#include "app/picture/picture_document.h"
#include "app/playback/told_write.h"
#include "application/graph_maker.h"
#include "document/manifests.h"
#include "manifest/image_remarks.h"
#include "views/style/trace_words.h"

#include <set>

namespace maqueta::app {
namespace {

// People open single parts of a whole, so the namespaces that these lack come with them. Such a
// namespace stands in no file.
manifest::Review reviewWithNamespaces(std::vector<manifest::ManifestObject> manifests,
                                      const store::Root& cluster, api::Version version) {
    const auto namespaceOf = [](const manifest::ManifestObject& object) {
        const base::Json given = object.json["metadata"].value("namespace", base::Json());
        return given.is_string() ? given.get<std::string>() : std::string();
    };
    manifest::Review review =
        manifest::review(manifests, &cluster, manifest::Definitions::AllKnown, version);
    std::set<std::string> refusals, missing;
    for (const base::Error& error : review.refused) refusals.insert(error.message);
    for (const manifest::ManifestObject& object : manifests)
        if (refusals.contains("namespaces \"" + namespaceOf(object) + "\" not found"))
            missing.insert(namespaceOf(object));
    if (missing.empty()) return review;
    for (const std::string& name : missing) {
        base::Json& json = manifests.emplace_back().json;
        json["apiVersion"] = "v1";
        json["kind"] = "Namespace";
        json["metadata"]["name"] = name;
    }
    review =
        manifest::review(std::move(manifests), &cluster, manifest::Definitions::AllKnown, version);
    // No namespace is made for objects that are refused all the same.
    for (const manifest::ReviewedObject& object : review.accepted)
        missing.erase(namespaceOf(object.manifest));
    std::erase_if(review.accepted, [&](const manifest::ReviewedObject& object) {
        return object.kind == api::Kind::Namespace &&
               missing.contains(object.manifest.json["metadata"]["name"].get<std::string>());
    });
    return review;
}

} // namespace

manifest::Review reviewOf(const base::Result<std::vector<manifest::ManifestObject>>& manifests,
                          const base::Warnings& warnings, bool isDesign, const Player& player) {
    const store::Root cluster = player.history().world().storeRoot();
    manifest::Review review;
    const api::Version version = player.history().world().configuration().version();
    if (manifests)
        review = (isDesign ? reviewOfDesign : reviewWithNamespaces)(*manifests, cluster, version);
    else
        review.refused.push_back(manifests.error());
    review.warnings.insert(review.warnings.begin(), warnings.begin(), warnings.end());
    manifest::addImageRemarks(review, player.history().world());
    return review;
}

std::shared_ptr<views::ExportSource> clipboardSourceOf(ClusterThread& thread) {
    auto source = std::make_shared<views::ExportSource>();
    source->frame = thread.moment()->frame;
    putApplication(*source, thread.player()->history());
    source->frame.writtenApplication = application::asWritten(*source->frame.wholeApplication);
    return source;
}

std::shared_ptr<const views::ExportSource> exportSourceOf(ClusterThread& thread) {
    Player& player = *thread.player();
    const std::shared_ptr<views::ExportSource> source = clipboardSourceOf(thread);
    if (!source->frame.picture->store) { // The dialog offers every view.
        const auto opened = std::make_shared<cluster::Picture>(*source->frame.picture);
        opened->store = cluster::StorePictureMaker().make(player.history().world(), *opened, {},
                                                          toldWriteOf(source->frame));
        source->frame.picture = opened;
    }

    if (const auto storyboard = storyboardOf(player.history(), source->frame))
        source->storyboard = *storyboard;
    else
        source->whyNoStoryboard = views::errorText(storyboard.error());
    source->objects = document::manifestsOf(player.history()).text;
    putDocument(*source, player.documentToKeep());
    return source;
}

} // namespace maqueta::app
