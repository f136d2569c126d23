// The browser has two lists: the chapters with their progress, and all entries under their
// chapters.
#pragma once

#include "views/lessons/browser/course_state.h"

#include <QListWidget>

namespace maqueta::views {

class Drawing;

// Its items hold what a screen reader says, and a subclass draws their rows.
class DrawnList : public QListWidget {
    Q_OBJECT

protected:
    explicit DrawnList(QWidget* parent);
    virtual int heightOf(int row) const = 0;
    virtual void draw(Drawing& d, const QRectF& box, int row) const = 0;

private:
    class Painter;
};

class ChapterList final : public DrawnList {
    Q_OBJECT

public:
    explicit ChapterList(QWidget* parent) : DrawnList(parent) {}
    void setChapters(const QVector<CourseChapter>& chapters);

private:
    int heightOf(int row) const override;
    void draw(Drawing& d, const QRectF& box, int row) const override;

    QVector<CourseChapter> chapters_;
};

class LessonList final : public DrawnList {
    Q_OBJECT

public:
    explicit LessonList(QWidget* parent) : DrawnList(parent) {}
    // The chosen entry stays so while it is there. Otherwise the next one is chosen.
    void setChapters(const QVector<CourseChapter>& chapters);
    // Goes to the chapter's first entry that is not finished.
    void chooseChapter(int chapter);
    void chooseNext();
    const CourseRow* chosen() const; // Null in an empty list.
    int chosenChapter() const;

Q_SIGNALS:
    void startWanted(const QString& name);

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;

private:
    struct Line {
        int chapter = 0;
        int entry = -1; // A chapter's heading has none.
    };
    const CourseRow* entryAt(int row) const;
    void chooseUnderHeading(int row);
    void start(int row);
    int heightOf(int row) const override;
    void draw(Drawing& d, const QRectF& box, int row) const override;

    QVector<CourseChapter> chapters_;
    QVector<Line> lines_;
};

} // namespace maqueta::views
