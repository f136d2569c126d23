// Offers the remedy of a diagnosis as a button: behind the caption that tells of it, in Details,
// and in the menu of the failing object and of its pods.
#pragma once

#include "app/window/feature.h"
#include "application/remedy.h"

namespace maqueta::app {

class RemedyOffer final : public Feature {
public:
    using Feature::Feature;

    void prepare(const Moment& moment, Display& display) override;
    void fillPartMenu(QMenu& menu, const Part& part, QPoint at) override;

private:
    void perform(const application::OfferedRemedy& remedy);
};

} // namespace maqueta::app
