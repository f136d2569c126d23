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
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent*) override { updateGeometry(); }

private:
    int wordsLeft() const;
    // Returns the bold lines and the others. They are three at most.
    std::pair<QStringList, QStringList> lines() const;

    QString count_, what_, more_;
};

} // namespace maqueta::views
