// The files of the recorder share this. Nothing else includes it.
#pragma once

#include "app/playback/player.h"
#include "app/session/lessons/draft_check.h"
#include "app/session/session.h"
#include "lessons/recording/take.h"

namespace maqueta::app {

struct Recorder::State {
    // Only the session's thread uses it. Its commands may outlive the recorder, so they share it.
    struct Desk {
        std::shared_ptr<const lessons::Footage> footage;
        std::tuple<std::uint64_t, std::uint32_t, std::size_t> footageOf; // It tells of changes.
        // These wait while the teacher tries the lesson as a student.
        std::unique_ptr<Player> player;
        Session::Files files;
    };
    // This pin was put where the take had not come yet, and gets its beat when it has.
    struct Early {
        std::string id;
        double movie = 0;
        bool fresh = false;
    };

    State(Recorder& recorder, Session& of);

    Session& session;
    std::shared_ptr<Desk> desk = std::make_shared<Desk>();
    bool active = false;
    bool trying = false;
    int generation = 0; // It grows with every run that is opened, so that late answers are dropped.
    lessons::Draft draft;
    lessons::Outline outline;
    std::shared_ptr<const lessons::Footage> footage;
    std::shared_ptr<const lessons::Take> take = std::make_shared<lessons::Take>();
    std::shared_ptr<const lessons::Footage> takeOf; // It is null until the first take has come.
    std::vector<Early> early;
    bool seeksBegin = false; // A draft that was just started finds its beginning in the first take.
    std::vector<std::string> builtIn;
    QTimer look;
    DraftCheck check;

    // Only the jobs below them use these. `ahead` is made anew from `shown` after an act.
    std::optional<lessons::Follower> shown;
    std::optional<lessons::Follower> ahead;
    std::shared_ptr<const lessons::Footage> followed;
    Jobs following{1};

    // Only the jobs below them use these.
    std::optional<lessons::Follower> atTurn;
    std::optional<lessons::Follower> atCursor;
    Jobs offering{1};

    Jobs opening{1};
};

} // namespace maqueta::app
