// Connects the pins (markers) and cards of a recording to its draft, the cursor, the caption and
// the canvas.
//
// One card at most is chosen. It stays so while the cursor rests at its pin. The card of the goals
// also stays while time runs, because a solution may need some more.
#pragma once

#include "app/window/course/recording/draft_edits.h"
#include "app/window/course/recording/recording_words.h"
#include "app/window/feature.h"
#include "views/lessons/recording/board_picker.h"
#include "views/lessons/recording/recording_bar.h"

#include <QTimer>

namespace maqueta::app {

class PinConnections final : public Feature {
    Q_OBJECT

public:
    PinConnections(Workspace& workspace, Recorder& recorder, DraftEdits& edits,
                   views::RecordingBar& bar);

    void setShown(bool shown);
    void setLanguage(lessons::Language language);
    void showDraft();
    void add(views::PinSign sign);

Q_SIGNALS:
    void goalWanted(const maqueta::views::Part& part); // No part means the whole cluster.

private:
    void connectCard(views::PinCard* card);
    void showMoment();
    void showCaption();
    std::optional<double> movieOf(const QString& id) const;
    std::vector<double> stops() const;
    void choose(const QString& id);
    void focus(const QString& id); // Chooses the card, and gives it the keyboard.
    void leave();
    void goTo(double movie);
    void addHint(double movie);
    void chooseGoals();
    void write(const views::PinFacts& facts, const QString& field);
    void move(const QString& id, double movie);
    std::size_t placeHint(lessons::Draft& draft, lessons::Hint hint, double movie) const;
    void removeCard(const QString& id);
    void pointAt(const Part& part, bool also);
    void markLines(const application::ObjectId& object, const std::vector<std::string>& pointers);
    void askGoalOfHint(std::size_t index, QPoint at);

    Recorder& recorder_;
    DraftEdits& edits_;
    views::RecordingBar& bar_;
    views::BoardPicker* picker_;
    views::WordsEdit* field_; // Shown in the caption.
    QList<QAction*> keys_;
    RecordingWords::Row row_;
    QTimer placesSoon_;
    lessons::Language language_ = lessons::Language::English;
    bool shown_ = false;
    QString chosen_;
    QVector<Part> lit_;
    double target_ = 0;    // The cursor was sent here for the chosen card.
    bool arrived_ = false; // The cursor has reached target_.
    std::size_t acts_ = 0;
};

} // namespace maqueta::app
