// Hands what a person does on the canvas or with the palette to the feature that knows it.
#pragma once

#include "app/window/feature.h"

namespace maqueta::app {

class Acts final : public Feature {
    Q_OBJECT

public:
    explicit Acts(Workspace& workspace);

    // Adds what can be done with the part. The background has the Cluster menu.
    void fillMenu(QMenu& menu, const Part& part, QPoint at);
    void drop(const Drop& drop);
    void useOnSelection(const QString& item);

    std::vector<Action> actions() override;

private:
    void deletePart(const Part& part);
};

} // namespace maqueta::app
