// A row of "What happened": an action with its verdict, or one of its steps.
#pragma once

#include "story/story.h"

#include <QStyledItemDelegate>

namespace maqueta::views {

struct StoryRow {
    QString title;
    int action = 0; // Its index.
    int step = 0;   // Counts from 1. An action's own row has 0, and the members below.
    QString verdict = {};
    QString details = {};
    std::optional<story::Outcome> outcome = {};
    enum class Steps : std::uint8_t { None, Folded, Unfolded } steps = Steps::None;

    friend bool operator==(const StoryRow&, const StoryRow&) = default;
};

// A click in this part of a row folds or unfolds its steps.
QRect foldButtonIn(const QRect& row);

class StoryRowDelegate final : public QStyledItemDelegate {
public:
    // The view has one item for each of the rows.
    StoryRowDelegate(const QVector<StoryRow>& rows, QAbstractItemView* view);

    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override;
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;

private:
    const QVector<StoryRow>& rows_;
    QAbstractItemView* view_;
};

} // namespace maqueta::views
