// The lesson that runs, as a page to read: what it is about and every sentence that was told so
// far, each a link to its moment. It also leads to the course.
#pragma once

#include "views/lessons/lesson_state.h"

#include <QTextBrowser>

namespace maqueta::views {

struct ToldSentence {
    quint64 seq = 0; // of the beat
    QString time;
    QString text;
    friend bool operator==(const ToldSentence&, const ToldSentence&) = default;
};

class LessonPage final : public QTextBrowser {
    Q_OBJECT

public:
    explicit LessonPage(QWidget* parent = nullptr);

    void setState(const LessonState& state, const QVector<ToldSentence>& told);

Q_SIGNALS:
    void beatWanted(quint64 seq);
    void courseWanted();

private:
    void write();

    LessonState state_;
    QVector<ToldSentence> told_;
};

} // namespace maqueta::views
