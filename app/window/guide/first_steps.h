// Ticks the card "First steps" for what a person has done, in any order and by any way, and
// outlines the control of the next step.
#pragma once

#include "app/window/feature.h"
#include "views/guide/first_steps_card.h"

namespace maqueta::app {

class FirstSteps final : public Feature {
    Q_OBJECT

public:
    explicit FirstSteps(Workspace& workspace);

    std::vector<Action> actions() override;
    void setMoment(const Moment& moment) override;

Q_SIGNALS:
    void ticked();

private:
    using Step = views::FirstStepsCard::Step;

    void setOpen(bool open);
    void perform(int step);
    void tick(Step step);
    void readBeats(const Moment& moment);
    void outline(Step step, bool hasSnapshot);

    views::FirstStepsCard* card_;
    views::FirstStepsCard::Steps done_;
    bool open_;
    std::optional<std::size_t> editsAtOpening_;
    std::string leader_;               // The machine that led etcd last.
    std::shared_ptr<const void> read_; // The beats that were read last.
};

} // namespace maqueta::app
