// The bar above the diagram while there are visitors: a slider for their rate, and the gauge. In a
// comparison, each side has a gauge over the compared span instead.
#pragma once

#include "picture/picture.h"

#include <QWidget>

class QLabel;

namespace maqueta::views {

class AmountSlider;
class Gauge;

class VisitorsBar final : public QWidget {
    Q_OBJECT

public:
    explicit VisitorsBar(QWidget* parent = nullptr);

    // The slider is that of `group`, which must be one of the picture's.
    void showVisitors(const cluster::Picture& now, const cluster::VisitorsPicture& group,
                      bool mayChange);
    void showBoth(const cluster::Picture& now, const cluster::Picture& other, sim::Time since);

Q_SIGNALS:
    void rateChosen(qint64 perSecond);
    void chartWanted();

private:
    void showRate();

    QWidget* knob_;
    QLabel *name_, *rate_, *growth_;
    AmountSlider* slider_;
    Gauge *gauge_, *otherGauge_;
};

} // namespace maqueta::views
