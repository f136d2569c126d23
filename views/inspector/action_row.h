// The row has buttons for the first short entries of a part's context menu, and one for the whole
// menu. An entry of high priority comes first, however long it is.
// It keeps no list of its own: the menu is filled anew for each click.
#pragma once

#include "views/canvas/part.h"
#include "views/inspector/flow_box.h"

#include <QMenu>

#include <functional>

namespace maqueta::views {

class ActionRow : public FlowBox {
    Q_OBJECT

public:
    // A form that an entry opens appears at the point, which is on the screen.
    using Source = std::function<void(QMenu&, const Part&, QPoint)>;
    // An entry with this object name opens the part's form, and its button just says "Edit".
    static constexpr const char* editEntry = "edit";

    using FlowBox::FlowBox;
    void setSource(Source source) { source_ = std::move(source); }
    void show(const Part& part);

private:
    // Returns the entries that get a button, with the words on it.
    static QVector<std::pair<QString, QAction*>> usualIn(const QMenu& menu);
    // An empty text opens the whole menu.
    void press(const QString& text, QPoint at);

    Source source_;
    Part part_;
    QStringList texts_;
};

} // namespace maqueta::views
