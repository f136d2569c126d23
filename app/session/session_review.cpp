// Files are reviewed where the cluster is that they are for.
#include "app/input/manifests.h"
#include "app/playback/player.h"
#include "app/session/session.h"
#include "base/recover.h"

namespace maqueta::app {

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
                review = manifest::review(*manifests, &cluster);
            else
                review.refused.push_back(manifests.error());
            review.warnings = warnings;
            Q_EMIT reviewed(files, std::make_shared<const manifest::Review>(std::move(review)));
        });
    });
}

void Session::askWhoTalks() {
    post([this] {
        if (player_)
            Q_EMIT talkKnown(std::make_shared<const cluster::WhoTalks>(
                cluster::whoTalks(player_->history().world().storeRoot())));
    });
}

} // namespace maqueta::app
