// It checks a teacher's lesson on a thread of its own while they work. The newest lesson wins.
#pragma once

#include "app/session/jobs.h"
#include "app/session/lessons/recorder.h"

#include <QTimer>

namespace maqueta::app {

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
