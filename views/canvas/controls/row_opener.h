// Expands and collapses the rows of the Workloads view: by a click on a row's handle, by the key O,
// or from the menu. The set of expanded rows is not saved in the document.
#pragma once

#include "views/canvas/wiring/canvas_tool.h"

#include <functional>
#include <map>
#include <string>

namespace maqueta::diagram {
struct GridHandle;
}

namespace maqueta::views {

class RowOpener final : public CanvasTool {
public:
    RowOpener(CanvasView& canvas, std::function<void()> changed)
        : CanvasTool(canvas), changed_(std::move(changed)) {}

    const std::map<std::string, bool>& opened() const { return opened_; }

    bool press(const QMouseEvent& event) override;
    bool doubleClick(const QMouseEvent& event) override { return press(event); }
    bool key(const QKeyEvent& event) override;
    QString tipAt(QPoint at) const override;
    std::optional<Qt::CursorShape> cursorAt(QPoint at) const override;
    QString hintFor(const Part& part) const override;
    void fillMenu(QMenu& menu, const Part& part) override;
    void follow() override;

private:
    // Both return null if there is no such handle.
    const diagram::GridHandle* handleOf(const Part& part) const;
    const diagram::GridHandle* handleAt(QPoint at) const;
    static QString offerFor(const diagram::GridHandle& handle);
    // Returns false if `handle` is null.
    bool toggle(const diagram::GridHandle* handle);

    std::function<void()> changed_;
    std::map<std::string, bool> opened_;
    quint64 openedBy_ = 0; // The action that has last opened a row.
};

} // namespace maqueta::views
