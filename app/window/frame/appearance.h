// How the window looks: theme, text size, motion, language, panels and presenting.
#pragma once

#include "app/window/feature.h"
#include "views/chrome/focus_ring.h"

namespace maqueta::app {

class Appearance final : public Feature {
    Q_OBJECT

public:
    explicit Appearance(Workspace& workspace);

    std::vector<Action> actions() override;
    void prepare(const Moment& moment, Display& display) override;

private:
    std::vector<Action> panelActions();
    double slideScale() const;
    void applyTheme();
    void applyMotion();
    void applyPreferences();
    void showPreferences();
    void setPresenting(bool presenting);
    void resetLayout();
    void focusPanel(bool next);

    views::FocusRing focusRing_;
    bool reducedMotion_ = false;
    bool presenting_ = false;
    bool wasMaximized_ = false; // before presenting
};

} // namespace maqueta::app
