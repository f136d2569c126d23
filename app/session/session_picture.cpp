// What leaves the window as a picture or as text: gathered where the world is.
#include "app/picture/picture_document.h"
#include "app/playback/player.h"
#include "app/session/session.h"
#include "app/session/whatif/whatif_desk.h"
#include "document/manifests.h"

namespace maqueta::app {

void Session::askPicture() {
    post([this] {
        if (!player_) return;
        auto source = std::make_shared<views::ExportSource>();
        const std::shared_ptr<Moment> moment = player_->moment();
        whatIfs_->addTo(*moment);
        source->frame = moment->frame;
        source->frame.invitation = {};
        source->objects = document::manifestsOf(player_->history()).text;
        putDocument(*source, player_->documentToKeep());
        Q_EMIT pictureReady(source);
    });
}

} // namespace maqueta::app
