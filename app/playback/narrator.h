// Chooses what the caption says of the story at the displayed moment: its last step while people
// read that, and then its conclusion.
#pragma once

#include "app/playback/moment.h"
#include "diagram/motion/director.h"

#include <QCoreApplication>

namespace maqueta::app {

class Narrator {
    Q_DECLARE_TR_FUNCTIONS(Narrator)

public:
    // An exercise says no reasons and no conclusion. Some also hide what goes wrong.
    enum class Says : std::uint8_t { All, NoReasons, NoCauses };

    // The moment has its picture, its times and its pacing already.
    void tell(Moment& moment, const diagram::Director& director, Says says);
    void forgetWords() { judged_ = nullptr, judgedAt_.reset(); }

    static views::Caption captionOf(const story::Story& story, Says says); // Of its last step.
    // It names no cause and no fix.
    static views::Caption symptomsOf(const cluster::Picture& picture);

private:
    void judge(const Moment& moment);

    views::Caption conclusion_;
    std::vector<JudgedAction> actions_;
    std::shared_ptr<const story::Story> judged_;
    std::optional<double> judgedAt_; // in movie time
};

} // namespace maqueta::app
