// The gauge shows the share of visits that is answered, the response time, and their recent past.
#pragma once

#include "picture/visit_gauge.h"

#include <QAbstractButton>

namespace maqueta::views {

class Gauge final : public QAbstractButton {
    Q_OBJECT

public:
    explicit Gauge(QWidget* parent);

    // `span` names the time of the bars. The scale of response times reaches `slowest` at least.
    void setContent(cluster::VisitGauge gauge, const QString& span, sim::Duration slowest = {});
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    cluster::VisitGauge gauge_;
    QString span_;
    sim::Duration slowest_;
};

} // namespace maqueta::views
