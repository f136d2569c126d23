// The sheets of the Help menu: keys, symbols, the glossary and About.
#pragma once

#include "app/window/feature.h"

namespace maqueta::app {

class GlossaryBox;

class Help final : public Feature {
    Q_OBJECT

public:
    using Feature::Feature;

    std::vector<Action> actions() override;
    std::vector<Findable> findables() override;

private:
    GlossaryBox* showGlossary();
    void showAbout();
};

} // namespace maqueta::app
