#include "app/window/course/code_panels.h"

#include "app/window/panels/window_layout.h"
#include "views/code/code_painter.h"

namespace maqueta::app {

CodePanels::CodePanels(Workspace& workspace)
    : Feature(workspace)
    , manifest_(new views::CodeView(views::CodeView::Kind::Manifest))
    , command_(new views::CodeView(views::CodeView::Kind::Command)) {
    workspace.layout->addCodePanels(manifest_, command_);
}

void CodePanels::setMoment(const Moment& moment) {
    static const code::Code none;
    const WindowLayout& layout = *workspace_.layout;
    const double px = layout.isPresenting() ? std::floor(views::presentedCodePx * layout.slide())
                                            : std::round(views::panelPixels(14));

    for (views::CodeView* view : {manifest_, command_})
        view->setCode(moment.frame.code ? *moment.frame.code : none, px);
}

} // namespace maqueta::app
