#include "views/canvas/wiring/board_editor.h"

#include "views/canvas/canvas_view.h"
#include "views/canvas/wiring/wire_label.h"
#include "views/style/announce.h"

namespace maqueta::views {

void BoardEditor::send(const application::Wire& wire, std::optional<diagram::Point> place,
                       std::function<void()> refused) {
    if (!wire) {
        const QString words = labelOfWire(wire).says;
        announce(view(), words);
        Q_EMIT view().refused(words);
        if (refused) refused();
        return;
    }

    settle();
    if (place) Q_EMIT view().placesSettled({{wire.made.text(), *place}});
    ifRefused_ = std::move(refused);
    carryOut(wire);
}

} // namespace maqueta::views
