// The panel's page with a chart, the chooser of what it shows, and its menu for copying and saving.
#pragma once

#include "views/charts/chart.h"

#include <QScrollArea>

class QComboBox;
class QPushButton;

namespace maqueta::views {

class ChartsPage final : public QScrollArea {
    Q_OBJECT

public:
    explicit ChartsPage(QWidget* parent = nullptr);

    Chart* chart() const { return chart_; }
    ChartScope scope() const;

Q_SIGNALS:
    void scopeChanged();
    void copyWanted();
    void saveWanted(const QString& ending);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void retranslate();
    void placeControls();

    Chart* chart_;
    QComboBox* chooser_;
    QPushButton* export_;
};

} // namespace maqueta::views
