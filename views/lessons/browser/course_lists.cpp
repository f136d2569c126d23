#include "views/lessons/browser/course_lists.h"

#include "views/lessons/goal_marks.h"
#include "views/style/as_is.h"
#include "views/style/drawing.h"
#include "views/style/glyphs.h"
#include "views/style/system_keys.h"

#include <QKeyEvent>
#include <QScrollBar>
#include <QStyledItemDelegate>

namespace maqueta::views {
namespace {

constexpr int leastFullRow = 520; // A narrower row names only the kinds that are no lesson.
constexpr int startSignRoom = 44; // A click into so much of a row's right end starts it.

// Writes one line in the middle of the box's height, and returns its width.
double writeInRow(Drawing& d, const QRectF& box, const QString& text, const QFont& font, Tone tone,
                  Qt::AlignmentFlag side = Qt::AlignLeft) {
    const QFontMetricsF metrics(font);
    const QString shown = metrics.elidedText(text.simplified(), Qt::ElideRight, box.width());
    d.painter().setFont(font);
    d.painter().setPen(d(tone));
    d.painter().drawText(box, int(side | Qt::AlignVCenter) | Qt::TextSingleLine, shown);
    return metrics.horizontalAdvance(shown);
}

struct ChapterTally {
    int finished = 0;
    int all = 0;
    int minutes = 0;

    explicit ChapterTally(const CourseChapter& chapter) {
        for (const CourseRow& row : chapter.rows) {
            finished += row.finished;
            all += row.fault.isEmpty();
            minutes += row.minutes;
        }
    }
};

QString kindOfCourseRow(const CourseRow& row) {
    if (!row.fault.isEmpty()) return LessonList::tr("Does not open");
    return row.exercise ? LessonList::tr("Exercise") : LessonList::tr("Lesson");
}

} // namespace

class DrawnList::Painter final : public QStyledItemDelegate {
public:
    explicit Painter(DrawnList* list) : QStyledItemDelegate(list), list_(list) {}

    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex& index) const override {
        return {0, list_->heightOf(index.row())};
    }
    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override {
        Drawing d(*painter, panelLook());
        painter->save();
        painter->setRenderHint(QPainter::Antialiasing);
        const QRectF box = QRectF(option.rect).adjusted(3, 2, -3, -2);
        if (index == list_->currentIndex())
            d.box(box, 8, d(Tone::Hover), d(list_->hasFocus() ? Tone::Leader : Tone::Border),
                  list_->hasFocus() ? 2 : 1);
        else if (option.state & QStyle::State_MouseOver && index.flags() & Qt::ItemIsEnabled)
            d.box(box, 8, d(Tone::Hover));
        list_->draw(d, box, index.row());
        painter->restore();
    }

private:
    DrawnList* list_;
};

DrawnList::DrawnList(QWidget* parent) : QListWidget(parent) {
    setItemDelegate(new Painter(this));
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollMode(ScrollPerPixel);
    verticalScrollBar()->setSingleStep(20);
    viewport()->setAttribute(Qt::WA_Hover);
}

void ChapterList::setChapters(const QVector<CourseChapter>& chapters) {
    const QSignalBlocker quiet(this);
    clear();
    chapters_ = chapters;
    for (const CourseChapter& chapter : chapters) {
        const ChapterTally tally(chapter);
        auto* item = new QListWidgetItem(chapter.title, this);
        item->setToolTip(shownAsIs(chapter.title));
        item->setData(Qt::AccessibleDescriptionRole,
                      tr("%1 of %2 finished").arg(tally.finished).arg(tally.all));
    }
}

int ChapterList::heightOf(int) const {
    return scaled(52);
}

void ChapterList::draw(Drawing& d, const QRectF& box, int row) const {
    const CourseChapter& chapter = chapters_[row];
    const ChapterTally tally(chapter);
    const QPointF sign(box.left() + scaled(22), box.center().y());
    const double part = tally.all > 0 ? double(tally.finished) / tally.all : 0;
    drawGoalSign(d, sign, scaled(13),
                 part < 1 ? GoalSign{GoalSign::Shape::Open, row + 1, part}
                          : GoalSign{GoalSign::Shape::Met});
    QRectF line(sign.x() + scaled(23), sign.y() - scaled(18), 0, scaled(19));
    line.setRight(box.right() - 8);
    writeInRow(d, line, chapter.title, panelFont(13, row == currentRow() ? semiBold : medium),
               Tone::Ink);
    if (tally.all == 0) return;
    QString facts = tr("%1 of %2 finished").arg(tally.finished).arg(tally.all);
    if (tally.minutes > 0) facts += " · " + tr("%1 min").arg(tally.minutes);
    writeInRow(d, line.translated(0, scaled(18)), facts, panelFont(12), Tone::InkSoft);
}

void LessonList::setChapters(const QVector<CourseChapter>& chapters) {
    const QString before = chosen() ? chosen()->name : QString();
    const int scrolled = verticalScrollBar()->value();
    int again = -1;
    {
        const QSignalBlocker quiet(this);
        clear();
    }
    lines_.clear();
    chapters_ = chapters;
    for (int c = 0; c < chapters.size(); ++c) {
        lines_.append(Line{c});
        (new QListWidgetItem(chapters[c].title, this))->setFlags(Qt::NoItemFlags);
        for (int e = 0; e < chapters[c].rows.size(); ++e) {
            const CourseRow& row = chapters[c].rows[e];
            if (row.name == before) again = count();
            lines_.append({c, e});
            QStringList said{row.title, kindOfCourseRow(row),
                             row.minutes > 0 ? tr("%1 min").arg(row.minutes) : "",
                             row.finished ? tr("finished") : "", row.next ? tr("comes next") : ""};
            said.removeAll(QString());
            auto* item = new QListWidgetItem(row.title, this);
            item->setData(Qt::AccessibleTextRole, said.join(", "));
            item->setData(Qt::AccessibleDescriptionRole,
                          row.subtitle + row.fault + ". " + chapters[c].title);
        }
    }
    if (again < 0) return chooseNext();
    doItemsLayout();
    verticalScrollBar()->setValue(scrolled);
    setCurrentRow(again);
}

void LessonList::chooseNext() {
    int row = 0;
    while (row < count() && !(entryAt(row) && entryAt(row)->next)) ++row;
    if (count() > 0) chooseUnderHeading(row < count() ? row : 1);
}

void LessonList::chooseChapter(int chapter) {
    int first = -1;
    for (int row = 0; row < count(); ++row) {
        if (lines_[row].chapter != chapter || !entryAt(row)) continue;
        if (!entryAt(row)->finished) return chooseUnderHeading(row);
        if (first < 0) first = row;
    }
    if (first >= 0) chooseUnderHeading(first);
}

void LessonList::chooseUnderHeading(int row) {
    scrollToItem(item(row - lines_[row].entry - 1), PositionAtTop);
    setCurrentRow(row);
    scrollToItem(item(row));
}

const CourseRow* LessonList::entryAt(int row) const {
    if (row < 0 || row >= lines_.size() || lines_[row].entry < 0) return nullptr;
    return &chapters_[lines_[row].chapter].rows[lines_[row].entry];
}

const CourseRow* LessonList::chosen() const {
    return entryAt(currentRow());
}

int LessonList::chosenChapter() const {
    return chosen() ? lines_[currentRow()].chapter : -1;
}

void LessonList::start(int row) {
    if (const CourseRow* entry = entryAt(row); entry && entry->fault.isEmpty())
        Q_EMIT startWanted(QString(entry->name));
}

void LessonList::keyPressEvent(QKeyEvent* event) {
    if (isEnterKey(event->key())) return start(currentRow());
    if (event->key() == Qt::Key_Home && count() > 0) return chooseUnderHeading(1);
    DrawnList::keyPressEvent(event);
    if (currentRow() == 1) scrollToTop(); // No key can reach the first heading.
}

void LessonList::mouseReleaseEvent(QMouseEvent* event) {
    DrawnList::mouseReleaseEvent(event);
    if (event->button() == Qt::LeftButton && indexAt(event->pos()) == currentIndex() &&
        event->pos().x() > viewport()->width() - scaled(startSignRoom))
        start(currentRow());
}

void LessonList::mouseDoubleClickEvent(QMouseEvent* event) {
    if (event->button() == Qt::LeftButton &&
        event->pos().x() <= viewport()->width() - scaled(startSignRoom))
        start(indexAt(event->pos()).row());
}

int LessonList::heightOf(int row) const {
    return scaled(entryAt(row) ? 50 : 42);
}

void LessonList::draw(Drawing& d, const QRectF& box, int row) const {
    const CourseRow* entry = entryAt(row);
    if (!entry) {
        const int chapter = lines_[row].chapter;
        QRectF line = box.adjusted(10, scaled(10), -10, -3);
        const double number = writeInRow(d, line, QString::number(chapter + 1),
                                         panelFont(15, semiBold), Tone::InkSoft);
        line.setLeft(line.left() + number + 10);
        writeInRow(d, line, chapters_[chapter].title, panelFont(15, semiBold), Tone::Ink);
        d.painter().fillRect(QRectF(box.left() + 10, box.bottom(), box.width() - 20, 1),
                             d(Tone::Line));
        return;
    }
    const double middle = box.center().y();
    using enum GoalSign::Shape;
    drawGoalSign(d, {box.left() + scaled(22), middle}, scaled(11),
                 {entry->finished          ? Met
                  : entry->fault.isEmpty() ? Open
                                           : Broken});

    // The columns are placed from the right end on.
    double right = box.right() - scaled(startSignRoom) + 3;
    if (entry->fault.isEmpty()) {
        const double side = scaled(10);
        const QPointF tip(right + scaled(26), middle);
        const QPainterPath play =
            polygon({tip, tip + QPointF(-side, -side * 0.6), tip + QPointF(-side, side * 0.6)});
        if (row == currentRow()) d.fill(play, d(Tone::Ink));
        d.stroke(play, d(row == currentRow() ? Tone::Ink : Tone::InkSoft), 1.5);
    }
    const auto column = [&](double width) {
        right -= width;
        return QRectF(right, box.top(), width, box.height());
    };
    const QRectF length = column(scaled(54));
    if (entry->minutes > 0)
        writeInRow(d, length, tr("%1 min").arg(entry->minutes), panelFont(12), Tone::InkSoft,
                   Qt::AlignRight);
    const auto pill = [&](const QString& text, Tone edge, Tone ink) {
        const QFont font = panelFont(12, medium);
        const double width = QFontMetricsF(font).horizontalAdvance(text) + scaled(20);
        const QRectF room(column(width + 8).left() + 8, middle - scaled(11), width, scaled(22));
        d.pill(room, d(Tone::Panel), d(edge), 1.3);
        writeInRow(d, room, text, font, ink, Qt::AlignHCenter);
    };
    if (!entry->fault.isEmpty())
        pill(kindOfCourseRow(*entry), Tone::Failed, Tone::Ink);
    else if (entry->exercise)
        pill(kindOfCourseRow(*entry), Tone::Ink, Tone::Ink);
    else if (box.width() >= scaled(leastFullRow))
        pill(kindOfCourseRow(*entry), Tone::Line, Tone::InkSoft);
    if (entry->next) pill(tr("Comes next"), Tone::Running, Tone::Ink);

    const QString second = entry->fault.isEmpty() ? entry->subtitle : entry->fault;
    QRectF line(box.left() + scaled(45), middle - scaled(second.isEmpty() ? 10 : 19), 0,
                scaled(20));
    line.setRight(right - 8);
    writeInRow(d, line, entry->title, panelFont(14, row == currentRow() ? semiBold : medium),
               Tone::Ink);
    writeInRow(d, line.translated(0, scaled(18)), second, panelFont(12), Tone::InkSoft);
}

} // namespace maqueta::views
