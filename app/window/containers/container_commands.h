// Leads to the insides of containers, and has the switch for running their commands.
#pragma once

#include "app/window/actions/act_feature.h"

namespace maqueta::app {

class ContainerPages;

class ContainerCommands final : public ActFeature {
    Q_OBJECT

public:
    explicit ContainerCommands(Workspace& workspace);

    std::vector<Action> actions() override;
    void fillPartMenu(QMenu& menu, const views::Part& part, QPoint at) override;
    void retranslate() override;

private:
    bool readsCommands() const;
    void askAboutCommands();

    ContainerPages* pages_;
};

} // namespace maqueta::app
