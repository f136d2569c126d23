// How the window looks: theme, text size, motion, language, panels and presenting.
#pragma once

#include "app/window/feature.h"
#include "app/window/frame/edge_bars.h"
#include "views/chrome/focus_ring.h"

namespace maqueta::app {

class Appearance final : public Feature {
    Q_OBJECT

public:
    explicit Appearance(Workspace& workspace);

    std::vector<Action> actions() override;
    void prepare(const Moment& moment, Display& display) override;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    std::vector<Action> panelActions();
    double slideScale() const;
    void applySlide();
    void applyTheme();
    void applyMotion();
    void applyPreferences();
    void showPreferences();
    void setPresenting(bool presenting);
    void resetLayout();
    void focusPanel(bool next);

    views::FocusRing focusRing_;
    EdgeBars edgeBars_;
    double slide_ = 1;
    bool reducedMotion_ = false;
    bool presenting_ = false;
    bool wasMaximized_ = false; // before presenting
};

} // namespace maqueta::app
