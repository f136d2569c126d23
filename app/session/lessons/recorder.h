// The recorder keeps a teacher's draft beside the session's run, and makes the lesson of the two.
// It lives on the window's thread. Threads of its own follow the run and check the lesson.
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
    // The session must outlive the recorder. A document that holds a draft starts it when it is
    // opened, and opening anything else ends it.
    explicit Recorder(Session& session, QObject* parent = nullptr);

    bool active() const { return active_; }
    // Begins an empty draft on the run that is shown.
    void start(cluster::Subject subject);
    // Opens the lesson's run with its solution, and the lesson as a draft. failed() may answer.
    void edit(lessons::Lesson lesson);
    // Takes the draft out of the document. The run stays.
    void discard();

    // The session plays the class's copy, while the recorder puts run and draft aside.
    void tryAsStudent();
    bool trying() const { return trying_; }
    void backToRecording();

    const lessons::Draft& draft() const { return draft_; }
    // The document keeps the draft at once, and the check follows after a short while.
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
    const LessonCheck& check() const { return check_.result(); }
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
    // Only the session's thread uses it. Its commands may outlive the recorder, so they share it.
    struct ThreadState {
        std::shared_ptr<const lessons::Footage> footage;
        std::tuple<std::uint64_t, std::uint32_t, std::size_t> footageOf; // Detects changes.
        // Set aside while the teacher tries the lesson as a student.
        std::unique_ptr<Player> player;
        Session::Files files;
    };
    // A pin that was placed ahead of the take. It gets its beat when the take arrives there.
    struct Early {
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
    std::vector<Early> early_;
    bool seeksBegin_ =
        false; // A draft that was just started finds its beginning in the first take.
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
