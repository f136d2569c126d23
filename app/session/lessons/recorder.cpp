#include "app/session/lessons/recorder.h"

namespace maqueta::app {

struct Recorder::State {
    bool active = false;
    lessons::Draft draft;
    lessons::Outline outline;
    LessonCheck check;
};

Recorder::Recorder(Session&, QObject* parent) : QObject(parent), state_(new State) {}
Recorder::~Recorder() = default;
bool Recorder::active() const {
    return state_->active;
}
void Recorder::start(cluster::Subject) {
    state_->active = true;
    Q_EMIT activeChanged();
}
void Recorder::edit(lessons::Lesson) {}
void Recorder::discard() {
    state_->active = false;
    Q_EMIT activeChanged();
}
void Recorder::tryAsStudent() {}
bool Recorder::trying() const {
    return false;
}
void Recorder::backToRecording() {}
const lessons::Draft& Recorder::draft() const {
    return state_->draft;
}
void Recorder::setDraft(lessons::Draft draft) {
    state_->draft = std::move(draft);
    Q_EMIT changed();
}
const lessons::Outline& Recorder::outline() const {
    return state_->outline;
}
double Recorder::movieOf(const lessons::Spot&) const {
    return 0;
}
std::vector<lessons::Spot> Recorder::stops() const {
    return {};
}
lessons::Spot Recorder::snap(lessons::Pin::Kind, double) const {
    return {};
}
std::string Recorder::addPin(lessons::Pin::Kind, double) {
    return {};
}
void Recorder::movePin(const std::string&, double) {}
void Recorder::askOffers(const views::Part&) {}
base::Status Recorder::addGoal(const lessons::Offer&, const lessons::Holding&) {
    return {};
}
void Recorder::makeHints() {}
base::Result<lessons::Lesson> Recorder::lesson() const {
    return lessons::cancelled();
}
const LessonCheck& Recorder::check() const {
    return state_->check;
}

} // namespace maqueta::app
