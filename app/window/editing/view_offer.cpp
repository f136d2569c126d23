#include "app/window/editing/view_offer.h"

#include "app/window/frame/view_commands.h"
#include "base/strings.h"
#include "views/canvas/canvas_view.h"

namespace maqueta::app {
namespace {

// The Application view joins a claim to its volume and its pods.
std::optional<cluster::Subject> bestViewFor(const story::Story& story) {
    std::optional<cluster::Subject> best;
    for (const story::Written& written : story.written) {
        if (written.isDeleted) continue;
        if (base::isListed(written.id.kind, "PersistentVolumeClaim PersistentVolume"))
            return cluster::Subject::Application;
        if (base::isListed(written.id.kind, "Service Ingress HTTPRoute"))
            best = cluster::Subject::Traffic;
    }
    return best;
}

} // namespace

void ViewOffer::prepare(const Moment& moment, Display& display) {
    const bool showsConclusion = display.frame.caption == moment.conclusion && moment.story;
    if (!showsConclusion || !display.offer.isEmpty() || !moment.story->isTyped()) return;

    const auto best = bestViewFor(*moment.story);
    if (!best || *best == workspace_.canvas->subject()) return;

    display.offer =
        best == cluster::Subject::Traffic ? tr("Show it in Traffic") : tr("Show it in Application");
    display.takeOffer = [this, best] { workspace_.view->setSubject(*best); };
}

} // namespace maqueta::app
