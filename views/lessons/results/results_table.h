// The table of results. It never scrolls sideways, so the names stay. When room is short, the
// minutes give way, then the hints, then what happened, and then the words in the heads.
#pragma once

#include "views/lessons/results/results_model.h"

#include <QTableView>

namespace maqueta::views {

class ResultsTable final : public QTableView {
    Q_OBJECT

public:
    ResultsTable(ResultsModel* results, QWidget* parent);

    ResultsOrder& order() const { return *order_; }
    // Returns the row of the model that is chosen, or -1.
    int chosen() const;
    // The width when everything optional is hidden.
    int leastWidth() const;
    // Adds an entry for each order, for those who do not click on a head.
    void fillOrders(QMenu& menu);
    void sortBy(int column, bool descending = false);
    // Paint the header and the cells.
    void paintHead(QPainter& painter, const QRect& box, int column) const;
    void paintCell(QPainter& painter, const QRect& box, const QModelIndex& cell) const;

Q_SIGNALS:
    void rowChosen();
    void orderChanged();
    void playWanted();
    void openWanted();

protected:
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void fitColumns();
    void paintVerdictHead(QPainter& painter, const QRect& box, int column) const;
    void paintRunKey(QPainter& painter, const QRect& box) const;

    ResultsModel* results_;
    ResultsOrder* order_;
    int headLines_ = 2; // Lines of text in a header. 0 leaves only the numbers.
};

} // namespace maqueta::views
