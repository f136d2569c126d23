#include "app/window/editing/remedy_offer.h"

#include "views/canvas/canvas_view.h"
#include "views/canvas/object_ids.h"
#include "views/style/as_is.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <QMenu>

namespace maqueta::app {
namespace {

// The frames of an exercise have no remedies.
std::optional<application::OfferedRemedy> remedyIn(const views::Frame& frame,
                                                   const api::ObjectId& object) {
    const cluster::Diagnosis* diagnosis =
        frame.picture ? frame.picture->diagnosisOf(object) : nullptr;
    if (!diagnosis || !frame.application || frame.whatIf) return {};
    return application::remedyOf(*diagnosis, *frame.application);
}

} // namespace

void RemedyOffer::prepare(const Moment& moment, Display& display) {
    if (moment.frame.teaches || moment.comparison) return;

    const auto remedy = remedyIn(display.frame, display.frame.caption.diagnosed);
    if (!remedy) return;

    display.offer = views::menuAsIs(views::sentenceText(remedy->label));
    if (!remedy->line.empty())
        display.offer += '\n' + views::menuAsIs(views::toQString(remedy->line));
    display.takeOffer = [this, remedy] { perform(*remedy); };
}

void RemedyOffer::fillPartMenu(QMenu& menu, const Part& part, QPoint) {
    const auto remedy = remedyIn(workspace_.canvas->currentFrame(), views::idOf(part.object));
    if (!remedy) return;

    QString text = views::sentenceText(remedy->label);
    if (!remedy->line.empty()) text += " (" + views::toQString(remedy->line) + ')';
    menu.addAction(views::menuAsIs(text), this, [this, remedy] { perform(*remedy); })
        ->setPriority(QAction::HighPriority);
}

void RemedyOffer::perform(const application::OfferedRemedy& remedy) {
    workspace_.canvas->setFocus();
    if (const auto* edit = std::get_if<cluster::EditObjects>(&remedy.act))
        session().edit(*edit, /*isBuiltIn=*/true);
    else
        session().act(cluster::builtIn(remedy.act));
}

} // namespace maqueta::app
