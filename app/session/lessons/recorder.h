// The recorder keeps a teacher's draft beside the session's run, and makes the lesson of the two.
// It lives on the window's thread. Threads of its own follow the run and check the lesson.
#pragma once

#include "lessons/exercise/check.h"
#include "lessons/recording/offers.h"
#include "lessons/recording/outline.h"
#include "views/canvas/part.h"

#include <QObject>

namespace maqueta::lessons {
struct Footage;
}

namespace maqueta::app {

class Session;

// It says how far the check of the lesson has come.
struct LessonCheck {
    std::vector<lessons::Finding> findings; // An unfinished draft has one that says what it lacks.
    bool running = false;
    int done = 0;
    int all = 0;
    // The window cannot show an opened lesson's mistakes, so these, which do not hold, are dropped.
    std::vector<std::size_t> badMistakes = {};

    // Only such a lesson may be saved for a class.
    bool passed() const { return !running && !findings.empty() && lessons::passed(findings); }
};

class Recorder : public QObject {
    Q_OBJECT

public:
    // The session must outlive the recorder. A document that holds a draft starts it when it is
    // opened, and opening anything else ends it.
    explicit Recorder(Session& session, QObject* parent = nullptr);
    ~Recorder() override;

    bool active() const;
    // Begins an empty draft on the run that is shown.
    void start(cluster::Subject subject);
    // Opens the lesson's run with its solution, and the lesson as a draft. failed() may answer.
    void edit(lessons::Lesson lesson);
    // Takes the draft out of the document. The run stays.
    void discard();

    // The session plays the class's copy, while the recorder puts run and draft aside.
    void tryAsStudent();
    bool trying() const;
    void backToRecording();

    const lessons::Draft& draft() const;
    // The document keeps the draft at once, and the check follows after a short while.
    void setDraft(lessons::Draft draft);
    const lessons::Outline& outline() const;

    // Movie times are those of the session's latest moment, and change with its pace.
    double movieOf(const lessons::Spot& spot) const;
    // Returns the beats that a pin snaps to, in their order.
    std::vector<lessons::Spot> stops() const;
    // Returns where a pin of this kind would stand: at a beat if one is near.
    lessons::Spot snap(lessons::Pin::Kind kind, double movie) const;
    // Returns the pin's id. A sentence starts as its beat's caption in both languages, and a
    // question has two empty answers. A turn or an end that is there already is moved.
    std::string addPin(lessons::Pin::Kind kind, double movie);
    // A sentence that the teacher has not changed becomes the caption of its other beat.
    void movePin(const std::string& id, double movie);

    // offered() answers for the displayed moment: at once, and again with the trials. No part
    // means the whole cluster.
    void askOffers(const views::Part& part);
    // Adds a goal or a rule. The end moves to the displayed moment if that is later. A draft
    // without a turn gets one before the first act that the class does not watch.
    base::Status addGoal(const lessons::Offer& offer, const lessons::Holding& holding);
    // Adds hints that lead from where to look to what the solution does.
    void makeHints();

    // The error says what the draft lacks.
    base::Result<lessons::Lesson> lesson() const;
    const LessonCheck& check() const;
    // Returns whether the class may have a file of this exercise that is another version.
    bool outdatesHandIns(const lessons::Lesson& lesson) const;
    // The draft keeps the id of a lesson that was saved. Undo does not take that back.
    void noteSaved(const lessons::Lesson& lesson, bool forClass);

Q_SIGNALS:
    void activeChanged();
    void changed(); // The draft or its outline is another one.
    void checkChanged();
    void offered(const maqueta::views::Part& part, const maqueta::lessons::Offers& offers);
    void failed(const QString& why);

private:
    struct State;

    // recorder.cpp defines these.
    void sessionOpened();
    void activate(std::optional<lessons::Draft> draft);
    void readRun();
    void follow(std::shared_ptr<const lessons::Footage> footage, sim::Time shown);
    void takeCame(std::shared_ptr<const lessons::Take> take,
                  std::shared_ptr<const lessons::Footage> of);
    void checkAgain();
    void tellFailure(const base::Status& status);
    // Returns a function that any thread may call. It does work on the window's thread, unless the
    // recorder is gone or another run was opened meanwhile.
    std::function<void(std::function<void()>)> wayBack();

    // recorder_pins.cpp defines these.
    void put(lessons::Pin& pin, double movie, bool fresh);
    lessons::Spot spotOfCaption(const std::string& id, double movie) const;
    lessons::Spot turnOrUsual() const;

    std::unique_ptr<State> state_;
};

} // namespace maqueta::app
