// The row of a goal or rule in the teacher's panel. Its text is edited in place.
#pragma once

#include "views/lessons/goal_marks.h"
#include "views/lessons/recording/pin_signs.h"
#include "views/lessons/recording/words_edit.h"

namespace maqueta::views {

class DraftGoalRow final : public QFrame {
    Q_OBJECT

public:
    struct Facts {
        int number = 0; // A rule has none.
        lessons::Words words = {};
        QString own = {};     // The default text.
        QString note = {};    // "at the end · 2 hints"
        bool offered = false; // Being chosen, and not yet in the draft.
    };

    explicit DraftGoalRow(QWidget* parent);
    void setFacts(const Facts& facts, lessons::Language language);
    void typeOver() { words_->typeOver(); }

Q_SIGNALS:
    void typed(const maqueta::lessons::Words& words);
    void removeWanted();
    void entered();

protected:
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void paintSign(QPainter& p, const QRectF& box) const;

    Facts facts_;
    lessons::Language language_ = lessons::Language::English;
    WordsEdit* words_;
    QLabel* note_;
    QToolButton* remove_;
};

} // namespace maqueta::views
