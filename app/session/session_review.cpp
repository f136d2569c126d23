// Files are reviewed where the cluster is that they are for.
#include "app/input/manifests.h"
#include "app/playback/player.h"
#include "app/session/session.h"
#include "base/recover.h"
#include "manifest/image_remarks.h"

#include <set>

namespace maqueta::app {
namespace {

// People open single parts of a whole, so the namespaces that these lack come with them. Such a
// namespace stands in no file.
manifest::Review reviewWithNamespaces(std::vector<manifest::ManifestObject> manifests,
                                      const store::Root& cluster) {
    const auto namespaceOf = [](const manifest::ManifestObject& object) {
        const base::Json given = object.json["metadata"].value("namespace", base::Json());
        return given.is_string() ? given.get<std::string>() : std::string();
    };
    manifest::Review review = manifest::review(manifests, &cluster);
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
    review = manifest::review(std::move(manifests), &cluster);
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

void Session::review(const QStringList& files) {
    // Another program may have to build them first: the cluster does not wait for it. An earlier
    // reading is stopped.
    reading_ = std::jthread([this, files](const std::stop_token& stop) {
        std::vector<std::filesystem::path> paths;
        for (const QString& file : files) paths.emplace_back(file.toStdString());
        base::Warnings warnings;
        base::Result<std::vector<manifest::ManifestObject>> manifests = base::Error{};
        if (const auto thrown =
                base::recover([&] { manifests = readInput(paths, warnings, stop); }))
            manifests = base::internalError(*thrown);
        if (stop.stop_requested()) return;
        post([this, files, warnings = std::move(warnings), manifests = std::move(manifests)] {
            if (!player_) return;
            const store::Root cluster = player_->history().world().storeRoot();
            // A file that cannot be read is a refusal.
            manifest::Review review;
            if (manifests)
                review = reviewWithNamespaces(*manifests, cluster);
            else
                review.refused.push_back(manifests.error());
            review.warnings = warnings;
            manifest::addImageRemarks(review, player_->history().world());
            Q_EMIT reviewed(files, std::make_shared<const manifest::Review>(std::move(review)));
        });
    });
}

void Session::askWhoTalks() {
    post([this] {
        if (player_)
            Q_EMIT talkKnown(std::make_shared<const cluster::WhoTalks>(
                cluster::whoTalks(player_->history().world())));
    });
}

} // namespace maqueta::app
