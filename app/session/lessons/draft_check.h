// It checks a teacher's lesson on a thread of its own while they work. The newest lesson wins.
#pragma once

#include "app/session/jobs.h"
#include "lessons/exercise/check.h"

#include <QTimer>

namespace maqueta::app {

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

class DraftCheck {
public:
    explicit DraftCheck(std::function<void()> changed);

    // `remarks` tell of the draft, and stand first. Without a lesson they are all that is found.
    void ask(std::optional<lessons::Lesson> lesson, std::vector<lessons::Finding> remarks);
    const LessonCheck& result() const { return result_; }

private:
    void begin();
    void show();

    std::function<void()> changed_;
    std::optional<lessons::Lesson> lesson_;
    base::Json essence_;
    std::vector<lessons::Finding> remarks_;
    std::vector<lessons::Finding> ofRuns_;
    LessonCheck result_;
    QTimer calm_;
    Jobs jobs_{1};
};

} // namespace maqueta::app
