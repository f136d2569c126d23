// After a typed command, offers the view that shows best what it has made.
#pragma once

#include "app/window/feature.h"

namespace maqueta::app {

class ViewOffer : public Feature {
    Q_OBJECT

public:
    using Feature::Feature;

    void prepare(const Moment& moment, Display& display) override;
};

} // namespace maqueta::app
