// Copies and saves the chart that the panel shows, and gives its page the room that it needs.
#pragma once

#include "app/window/feature.h"

namespace maqueta::app {

class ChartCommands : public Feature {
    Q_OBJECT

public:
    explicit ChartCommands(Workspace& workspace);

private:
    void copy();
    void save(const QString& ending);
};

} // namespace maqueta::app
