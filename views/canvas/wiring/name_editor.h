// Renames an object in place, in any view. F2 opens the editor, Enter or a loss of focus applies
// the name, and Escape cancels. If a name is refused after Enter, the editor opens again with it.
#pragma once

#include "views/canvas/wiring/canvas_tool.h"

class QLineEdit;

namespace maqueta::views {

class BoardEditor;

class NameEditor : public CanvasTool {
public:
    NameEditor(CanvasView& canvas, BoardEditor& edits);

    bool open(const Part& part);

    void cancel() override;
    bool key(const QKeyEvent& event) override;
    void fillMenu(QMenu& menu, const Part& part) override;
    void follow() override;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void apply();

    BoardEditor& edits_;
    QLineEdit* field_;
    Part named_; // Empty while the editor is closed.
};

} // namespace maqueta::views
