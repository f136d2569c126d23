#include "views/guide/story_row.h"

#include "views/canvas/caption_painter.h"
#include "views/chrome/widgets.h"
#include "views/style/fonts.h"
#include "views/style/glyphs.h"
#include "views/style/text_wrap.h"

#include <QAbstractItemView>

namespace maqueta::views {
namespace {

QFont storyTitleFont(const StoryRow& row) {
    return panelFont(13, row.step == 0 ? semiBold : regular);
}

// Where the title and the verdict stand in a row of that width.
std::pair<QRect, QRect> storyRowBoxes(const StoryRow& row, int width) {

    const int left = scaled(row.step == 0 ? 27 : 37), room = std::max(1, width - left - 2);
    const auto heightOf = [&](const QString& text, const QFont& font, int wide) {
        return int(wrapText(text, font, wide).size()) * QFontMetrics(font).lineSpacing();
    };

    const int forTitle = row.step == 0 ? room - scaled(10) : room;
    const QRect title(left, scaled(3), forTitle,
                      heightOf(row.title, storyTitleFont(row), forTitle));
    return {title, {left, title.bottom() + 1, room, heightOf(row.verdict, panelFont(13), room)}};
}

void drawFoldSign(Drawing& d, const QRect& button, bool unfolded) {
    const QPainterPath sign =
        unfolded ? polyline({{-4, -2}, {0, 2}, {4, -2}}) : polyline({{-2, -4}, {2, 0}, {-2, 4}});
    d.strokeAt(QPointF(button.right() - scaled(6), button.center().y()), sign, d(Tone::InkSoft),
               1.6);
}

} // namespace

QRect foldButtonIn(const QRect& row) {
    const int side = scaled(24);
    return {row.right() + 1 - side, row.y(), side, side};
}

StoryRowDelegate::StoryRowDelegate(const QVector<StoryRow>& rows, QAbstractItemView* view)
    : QStyledItemDelegate(view), rows_(rows), view_(view) {}

QSize StoryRowDelegate::sizeHint(const QStyleOptionViewItem&, const QModelIndex& index) const {
    const int width = view_->viewport()->width();
    return {width, storyRowBoxes(rows_.value(index.row()), width).second.bottom() + scaled(4)};
}

void StoryRowDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option,
                             const QModelIndex& index) const {
    using enum story::Outcome;
    const StoryRow row = rows_.value(index.row());
    const QRectF box(QPointF(), option.rect.size());
    const Look look{.theme = panelTheme()};
    Drawing d(*painter, look);
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    painter->translate(option.rect.topLeft());

    if (option.state & QStyle::State_Selected) d.box(box, 6, d(Tone::Line));
    if (row.outcome == Partly || row.outcome == Failed)
        d.box(box.adjusted(0, 1, 0, -1), 6, d(Tone::Pending, 0.2));
    if (option.state & QStyle::State_HasFocus)
        d.box(box.adjusted(1, 1, -1, -1), 6, {}, d(Tone::Leader), 1.6);

    const auto [title, verdict] = storyRowBoxes(row, view_->viewport()->width());
    drawStepDisc(d, QPointF(title.x() - scaled(14), box.center().y()),
                 scaled(row.step == 0 ? 10 : 9), row.step, row.outcome);
    if (row.steps != StoryRow::Steps::None)
        drawFoldSign(d, foldButtonIn(box.toRect()), row.steps == StoryRow::Steps::Unfolded);

    painter->setFont(storyTitleFont(row));
    painter->setPen(d(row.outcome == Ended ? Tone::InkSoft : Tone::Ink));
    painter->drawText(title, wrapText(row.title, painter->font(), title.width()).join('\n'));
    painter->setFont(panelFont(13));
    painter->setPen(d(row.outcome == Met ? Tone::Running : Tone::InkSoft));
    painter->drawText(verdict, wrapText(row.verdict, painter->font(), verdict.width()).join('\n'));
    painter->restore();
}

} // namespace maqueta::views
