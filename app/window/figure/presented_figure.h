// While presenting, the Application view shows the corrected figure with its state, and not the
// editor's cards. The figure is laid out in the background, and again only when a manifest changes.
#pragma once

#include "app/session/jobs.h"
#include "app/window/feature.h"

namespace maqueta::app {

class PresentedFigure : public Feature {
    Q_OBJECT

public:
    explicit PresentedFigure(Workspace& workspace);

    void prepare(const Moment& moment, Display& display) override;

private:
    bool isWanted(const Moment& moment) const;
    bool isOutdatedBy(const views::Frame& frame) const;
    void order();
    void layOut(const views::Frame& frame);

    // What the newest order was made for.
    std::shared_ptr<const application::Graph> graph_;
    std::shared_ptr<const diagram::LayoutOptions> given_;
    bool isOrdered_ = false;

    std::shared_ptr<const diagram::LayoutOptions> shown_; // `given_` with the figure, or null.
    Jobs jobs_;
};

} // namespace maqueta::app
