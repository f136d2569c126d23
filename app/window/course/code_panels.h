// Shows the manifest and the command of a lesson's step around the diagram.
#pragma once

#include "app/window/feature.h"
#include "views/code/code_view.h"

namespace maqueta::app {

class CodePanels final : public Feature {
    Q_OBJECT

public:
    explicit CodePanels(Workspace& workspace);

    void setMoment(const Moment& moment) override;

private:
    views::CodeView *manifest_, *command_;
};

} // namespace maqueta::app
