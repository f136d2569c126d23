// A card says how many hand-ins went wrong in one way. While it is checked, only those are shown.
#pragma once

#include "views/lessons/results/results_look.h"

#include <QAbstractButton>

namespace maqueta::views {

class TroubleCard final : public QAbstractButton {
    Q_OBJECT

public:
    explicit TroubleCard(QWidget* parent);

    void setWords(int count, const QString& what, const QString& more);
    void setLook(const ResultsLook& look);
    QSize sizeHint() const override { return {look_.px(120), look_.px(56)}; }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    ResultsLook look_;
    QString count_, what_, more_;
};

} // namespace maqueta::views
