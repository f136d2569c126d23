// Ctrl+K: finds actions, palette items, the features' own lines, and the parts of the cluster.
#pragma once

#include "app/window/feature.h"

#include <QSet>

namespace maqueta::app {

class Search final : public Feature {
    Q_OBJECT

public:
    using Feature::Feature;

    std::vector<Action> actions() override;

private:
    void open();
    void addPaletteItems(std::vector<Findable>& all);
    QSet<QString> addParts(std::vector<Findable>& all); // Returns their findKeyOf().
    void show(const QVector<Part>& parts);
};

} // namespace maqueta::app
