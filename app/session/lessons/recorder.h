// Builds a lesson from the session's run and a teacher's draft. The draft consists of goals, hints
// and pins. A pin is a timeline marker for a caption, a question, the end, or the turn at which
// students take over.
//
// The recorder lives on the window's thread. Background jobs replay the run into a lessons::Take,
// its list of actions and beats, and check the lesson.
#pragma once

#include "app/session/lessons/draft_check.h"
#include "app/session/session.h"
#include "lessons/recording/offers.h"
#include "lessons/recording/outline.h"
#include "lessons/recording/take.h"
#include "views/canvas/part.h"

namespace maqueta::app {

class Recorder : public QObject {
    Q_OBJECT

public:
    // The session must outlive the recorder. Opening a document with a draft activates the
    // recorder, and opening any other deactivates it.
    explicit Recorder(Session& session, QObject* parent = nullptr);

    bool active() const { return active_; }
    // Begins an empty draft on the run that is shown.
    void start(cluster::Subject subject);
    // Opens the lesson as a draft, with its run and its solution. Emits failed() on an error.
    void edit(lessons::Lesson lesson);
    // Takes the draft out of the document. The run stays.
    void discard();

    // Plays the students' version of the lesson. Run and draft are kept for backToRecording().
    void tryAsStudent();
    bool trying() const { return trying_; }
    void backToRecording();

    const lessons::Draft& draft() const { return draft_; }
    // Stores the draft in the document, and schedules a check.
    void setDraft(lessons::Draft draft);
    const lessons::Outline& outline() const { return outline_; }

    // Movie times are those of the session's latest moment, and change with its pace.
    double movieOf(const lessons::Spot& spot) const;
    // Returns the beats that a pin snaps to, in their order.
    std::vector<lessons::Spot> stops() const;
    // Returns where a pin of this kind would stand: at a beat if one is near.
    lessons::Spot snap(lessons::Pin::Kind kind, double movie) const;
    // Returns the pin's id. A sentence starts as its beat's caption in both languages, and a
    // question has two empty answers. A turn or an end that is there already is moved.
    std::string addPin(lessons::Pin::Kind kind, double movie);
    // Moves a pin. Unless the teacher has edited its text, the pin takes the new beat's caption.
    void movePin(const std::string& id, double movie);

    // Emits offered() with possible goals for `part` at the displayed moment, and again when the
    // slower trials have finished. An empty part means the whole cluster.
    void askOffers(const views::Part& part);
    // Adds a goal or a rule. The end moves to the displayed moment if that is later. A draft
    // without a turn gets one before the first act that the class does not watch.
    base::Status addGoal(const lessons::Offer& offer, const lessons::Holding& holding);
    // Generates hints: first where to look, then what the solution does.
    void makeHints();

    // The error says what the draft lacks.
    base::Result<lessons::Lesson> lesson() const;
    const LessonCheck& check() const { return check_.result(); }
    // Whether `lesson` is a different version of an exercise that students may already have.
    bool outdatesHandIns(const lessons::Lesson& lesson) const;
    // Records the saved lesson's id in the draft. This cannot be undone.
    void noteSaved(const lessons::Lesson& lesson, bool forClass);

Q_SIGNALS:
    void activeChanged();
    void changed(); // The draft or its outline has changed.
    void checkChanged();
    void offered(const maqueta::views::Part& part, const maqueta::lessons::Offers& offers);
    void failed(const QString& why);

private:
    // Only the session's thread uses it. Its commands may outlive the recorder, so they share it.
    struct ThreadState {
        std::shared_ptr<const lessons::Footage> footage;
        std::tuple<std::uint64_t, std::uint32_t, std::size_t> footageOf; // Detects changes.
        // Set aside while the teacher tries the lesson as a student.
        std::unique_ptr<Player> player;
        Session::Files files;
    };
    // A pin placed at a time that the background replay has not reached. It is anchored later.
    struct PendingPin {
        std::string id;
        double movie = 0;
        bool fresh = false;
    };

    void sessionOpened();
    void activate(std::optional<lessons::Draft> draft);
    void readRun();
    void follow(std::shared_ptr<const lessons::Footage> footage, sim::Time shown);
    void takeCame(std::shared_ptr<const lessons::Take> take,
                  std::shared_ptr<const lessons::Footage> of);
    void checkAgain();
    void tellFailure(const base::Status& status);
    void put(lessons::Pin& pin, double movie, bool fresh);
    lessons::Spot spotInPause(const std::string& id) const;
    lessons::Spot spotOfCaption(const std::string& id, double movie) const;
    lessons::Spot turnOrUsual() const;

    Session& session_;
    std::shared_ptr<ThreadState> threadState_ = std::make_shared<ThreadState>();
    bool active_ = false;
    bool trying_ = false;
    int generation_ = 0; // Incremented for each opened run, so that late answers are dropped.
    lessons::Draft draft_;
    lessons::Outline outline_;
    std::shared_ptr<const lessons::Footage> footage_;
    std::shared_ptr<const lessons::Take> take_ = std::make_shared<lessons::Take>();
    std::shared_ptr<const lessons::Footage> takeOf_; // Null until the first take has come.
    std::vector<PendingPin> pendingPins_;
    bool seeksBegin_ = false; // A new draft still needs its start time from the first take.
    std::vector<std::string> builtIn_;
    QTimer look_;
    DraftCheck check_{[this] { Q_EMIT checkChanged(); }};

    // Only the jobs below them use these. `ahead_` is made anew from `shown_` after an act.
    std::optional<lessons::Follower> shown_;
    std::optional<lessons::Follower> ahead_;
    std::shared_ptr<const lessons::Footage> followed_;
    Jobs following_{1};

    // Only the jobs below them use these.
    std::optional<lessons::Follower> atTurn_;
    std::optional<lessons::Follower> atCursor_;
    Jobs offering_{1};

    Jobs opening_{1};
};

} // namespace maqueta::app
