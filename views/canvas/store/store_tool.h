// Opens the view of etcd's contents on a click on its band, and handles that view's filter, rows
// and value panel. It only emits requests; their results arrive with the next picture.
#pragma once

#include "diagram/store/store_layout.h"
#include "picture/store/store_query.h"
#include "views/canvas/wiring/canvas_tool.h"

#include <QAbstractButton>
#include <QLineEdit>
#include <QScrollBar>

namespace maqueta::views {

class ValuePanel;

class StoreTool final : public CanvasTool {
    Q_OBJECT

public:
    explicit StoreTool(CanvasView& canvas);

    const cluster::StoreQuery& query() const { return query_; }
    void reset() { ask({}); }

    bool press(const QMouseEvent& event) override;
    bool key(const QKeyEvent& event) override;
    QString tipAt(QPoint at) const override;
    std::optional<Qt::CursorShape> cursorAt(QPoint at) const override;
    void follow() override;

Q_SIGNALS:
    void openWanted(bool open);
    void queryChanged();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    const diagram::StoreLayout* openStore() const; // Null while another view is shown.
    bool isOnClosedBand(QPoint at) const;
    void ask(cluster::StoreQuery query);
    void select(const std::string& key);
    void selectNeighbour(int by);
    void use(const diagram::StoreHandle& handle);
    bool keyInFilter(const QKeyEvent& event);
    void placeHandles(std::span<const diagram::StoreHandle> handles);
    void placeWidgets(const diagram::StoreLayout& store);

    cluster::StoreQuery query_;
    QLineEdit* filter_;
    QScrollBar* scroll_;
    ValuePanel* value_;
    std::vector<QAbstractButton*> handles_;
    diagram::StoreHandle pressed_; // Rows may move between a press and its release.
    bool showedRestore_ = false;
};

} // namespace maqueta::views
