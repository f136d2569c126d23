#include "diagram/application/application_layout.h"

#include "diagram/application/board.h"
#include "diagram/notes/placed_note.h"

namespace maqueta::diagram {

Layout layoutAround(Board board, const cluster::Picture& picture, const LayoutOptions& options) {
    Layout layout;
    layout.bounds = board.bounds;
    layout.subject = ApplicationLayout{std::make_shared<const Board>(std::move(board))};
    makeRoomForNotes(picture, options, layout);
    return layout;
}

} // namespace maqueta::diagram
