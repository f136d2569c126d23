// A card stands below its pin, and its texts are typed in place.
//
// On the card itself Enter begins the typing, Delete removes it, and Ctrl with Left or Right moves
// its pin by a beat.
#pragma once

#include "views/lessons/recording/pin_signs.h"
#include "views/lessons/recording/words_edit.h"

class QVBoxLayout;

namespace maqueta::views {

class QuestionForm;

struct PinFacts {
    struct Act {
        QString clock;
        QString text;
        friend bool operator==(const Act&, const Act&) = default;
    };
    QString id;
    PinSign sign = PinSign::Sentence;
    QString title = {};
    QString clock = {};
    QString foot = {};
    QString trouble = {}; // Always shown, however short room is.
    bool removable = true;
    lessons::Words bold = {}; // Empty for a hint.
    lessons::Words rest = {};
    lessons::Question question = {};
    QVector<Act> acts = {};
};

class PinCard final : public QFrame {
    Q_OBJECT

public:
    PinCard(PinSign sign, QWidget* parent);

    void setFacts(const PinFacts& facts, lessons::Language language, bool chosen);
    const PinFacts& facts() const { return facts_; }
    bool isChosen() const { return chosen_; }
    void setShape(bool oneLine, bool withFoot);
    int leastWidth() const;
    void typeOver();

Q_SIGNALS:
    void chosen();
    // Changes of one field in a row are one step of undo. A change without a field is its own.
    void edited(const maqueta::views::PinFacts& facts, const QString& field);
    void removeWanted();
    void stepWanted(int step);
    void footClicked(QPoint at); // The acts and a hint have a button there.
    void left();

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void makeBody(QVBoxLayout& rows);
    void showHead();
    void showShape();

    PinFacts facts_;
    lessons::Language language_ = lessons::Language::English;
    bool chosen_ = false, oneLine_ = false, withFoot_ = true;
    QLabel *title_, *clock_, *trouble_, *says_ = nullptr, *foot_;
    QToolButton *remove_, *link_;
    QWidget* body_;
    WordsEdit* words_ = nullptr;
    QuestionForm* question_ = nullptr;
};

} // namespace maqueta::views
