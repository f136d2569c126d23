// The dock page that ranks the weak spots. Two cells of each row are links: one asks the question
// that shows the spot, and the other tries its remedy.
#pragma once

#include "views/canvas/part.h"
#include "views/whatif/whatif_state.h"

#include <QWidget>

class QLabel;
class QTableView;
class QToolButton;

namespace maqueta::views {

class WeakSpotRows;
class MessageBar;

class WeakSpotsPage final : public QWidget {
    Q_OBJECT

public:
    enum Column { Rank, Workload, Weakness, Cost, See, Remedy, Columns };

    explicit WeakSpotsPage(QWidget* parent);

    void setState(const WhatIfState& state);
    QString title() const; // "Weak spots · 23", for the tab.

Q_SIGNALS:
    void titleChanged();
    void searchWanted();
    void cancelWanted();
    void partWanted(const maqueta::views::Part& part);
    void questionWanted(const maqueta::whatif::Question& question);
    void remedyWanted(const maqueta::whatif::WeakSpot& spot);
    void remediesWanted(); // The YAML of all remedies is to be shown.

protected:
    void changeEvent(QEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void fill();
    void fitColumns();
    void choose(const QModelIndex& index);

    WhatIfState state_;
    WeakSpotRows* rows_;
    QTableView* table_;
    MessageBar* work_;
    QWidget* foot_;
    QLabel* counts_;
    QToolButton *remedies_, *again_;
};

} // namespace maqueta::views
